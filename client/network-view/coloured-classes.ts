/** Decides whether the colours of cables show their link classes. */
import type { NetworkPicture } from '../../runtime/api/network-picture.ts';

/**
 * The classes in the order of their colours, with their bandwidths. Empty if colours are needed for traffic, for jobs,
 * or for different speeds within a class, such as a weak link.
 */
export function colouredClasses({
  classes = [],
  speedOf,
  speeds,
  traffic,
  jobs,
}: NetworkPicture): readonly { readonly name: string; readonly bandwidth: number }[] {
  if (traffic || jobs) return [];
  const bandwidths = new Map<string, number>();
  for (const [cable, name] of classes.entries()) {
    const { forward, back } = speeds[speedOf[cable]];
    const bandwidth = bandwidths.get(name) ?? Math.max(forward, back);
    if ([forward, back].some((one) => one > 0 && one !== bandwidth)) return [];
    bandwidths.set(name, bandwidth);
  }
  return bandwidths.size > 1 ? [...bandwidths].map(([name, bandwidth]) => ({ name, bandwidth })) : [];
}
