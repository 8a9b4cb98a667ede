/** A cable: one link in each direction with equal bandwidth and latency. */
import type { AddLink } from './network-builder.ts';

/** Adds the link from `a` to `b`, then the opposite one. `bandwidth` in B/s per direction, `latency` in s. */
export function addCable(
  link: AddLink,
  a: number,
  b: number,
  bandwidth: number,
  latency: number,
  linkClass?: string,
): void {
  link(a, b, bandwidth, latency, linkClass);
  link(b, a, bandwidth, latency, linkClass);
}
