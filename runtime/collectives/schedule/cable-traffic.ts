/** Counts what a schedule sends over each cable of its network. */
import type { Network } from '../../api/network.ts';
import type { Schedule, TransferSink } from '../../api/schedule.ts';
import { cablesOf, sumPerSide } from '../../networks/routing/cables.ts';
import { createRouter } from '../../networks/routing/routing.ts';

/** The links of a transfer: the path that the schedule specifies, otherwise the route of the network. */
export function createLinksOf(
  network: Network,
  { paths }: Pick<Schedule, 'paths'>,
): (from: number, to: number, via: number) => Int32Array {
  const route = createRouter(network);
  return (from, to, via) =>
    paths && via >= 0 ? paths.links.subarray(paths.start[via], paths.start[via + 1]) : route(from, to);
}

/** The chunks that cross each link. Yields after each step, because the schedules of large networks take seconds. */
export function* chunksPerLink(network: Network, schedule: Schedule): Generator<void, Float64Array> {
  const chunks = new Float64Array(network.from.length);
  const linksOf = createLinksOf(network, schedule);
  const add = (_first: number, from: number, to: number, count = 1, via = -1): void => {
    for (const link of linksOf(from, to, via)) chunks[link] += count;
  };
  const out: TransferSink = { reduce: add, copy: add };
  for (let step = 0; step < schedule.nSteps; step++) {
    schedule.emit(step, out);
    yield;
  }
  return chunks;
}

/** Bytes per byte of the message, for each cable forward and back. */
export function* countTraffic(network: Network, schedule: Schedule): Generator<void, number[]> {
  const load = sumPerSide(cablesOf(network), yield* chunksPerLink(network, schedule));
  return [...load].map((chunks) => Number((chunks / schedule.nChunks).toPrecision(5)));
}
