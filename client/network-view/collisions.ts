/** Finds the cables of a fabric on which flows collide. */
import type { NetworkPicture } from '../../runtime/api/network-picture.ts';

/**
 * Per cable between switches: its load if several flows use one direction in the same step, otherwise 0. `undefined`
 * if there is no such cable. The cables of ranks carry the same flows under any routing, so they do not count.
 */
export function collidingLoads({ ends, nRanks, speedOf, traffic }: NetworkPicture): readonly number[] | undefined {
  const perStep = traffic?.flows?.perStep;
  if (!perStep) return undefined;
  const loadOf = (side: number): number => (perStep[side] > 1 ? traffic.load[side] : 0);
  const loads = speedOf.map((_, cable) =>
    ends[2 * cable] < nRanks ? 0 : Math.max(loadOf(2 * cable), loadOf(2 * cable + 1)),
  );
  return loads.some((load) => load > 0) ? loads : undefined;
}
