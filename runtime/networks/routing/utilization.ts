/**
 * The utilization of links: their busy time divided by the time of a run. Metrics take the busy time of an engine, with
 * packet heads and overheads. Explanations and pictures count only the payload.
 */
import type { Network } from '../../api/network.ts';
import { cablesOf, sumPerSide } from './cables.ts';

/** Both are in s. A run that takes no time uses nothing. */
export const utilizationOf = (busy: number, time: number): number => (busy > 0 && time > 0 ? busy / time : 0);

/** Per link, the time in s that its `bytes` take. */
export const payloadTimes = ({ bandwidth }: Network, bytes: Float64Array): Float64Array =>
  bytes.map((sent, link) => sent / bandwidth[link]);

/** For each cable forward and back, from the `bytes` per link. Parallel links are weighted by their bandwidth. */
export function utilizationPerSide(
  network: Network,
  bytes: Float64Array,
  time: number,
  cables = cablesOf(network),
): Float64Array {
  const capacity = sumPerSide(cables, network.bandwidth);
  return sumPerSide(cables, bytes).map((sent, side) => utilizationOf(sent / capacity[side], time));
}
