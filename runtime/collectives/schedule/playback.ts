/** Converts a schedule and the routes of its transfers to data for the network view and the debugger. */
import type { Network } from '../../api/network.ts';
import type { PlayedSchedule, PlayedTransfer } from '../../api/network-picture.ts';
import type { Holders, Schedule, TransferSink } from '../../api/schedule.ts';
import { createLinksOf } from './cable-traffic.ts';

/** Larger schedules cannot be followed by eye. */
export const MAX_PLAYED_TRANSFERS = 100_000;

/** Pauses after each step. */
export function* playbackOf(
  network: Network,
  schedule: Schedule,
  { first, last }: Holders,
): Generator<void, Omit<PlayedSchedule, 'algorithm'>, void> {
  const linksOf = createLinksOf(network, schedule);
  const ways: number[][] = [];
  const numbers = new Map<string, number>();
  const pathOf = (from: number, to: number, via: number): number => {
    const key = `${from} ${to} ${via}`;
    const known = numbers.get(key);
    if (known !== undefined) return known;
    numbers.set(key, ways.length);
    return ways.push([from, ...Array.from(linksOf(from, to, via), (link) => network.to[link])]) - 1;
  };
  const { nRanks, nChunks, nSteps, stepsPerPhase } = schedule;
  const steps: PlayedTransfer[][] = [];
  for (let step = 0; step < nSteps; step++) {
    const transfers: PlayedTransfer[] = [];
    const sink =
      (adds: 0 | 1): TransferSink['copy'] =>
      (chunk, from, to, count = 1, via = -1) =>
        transfers.push([adds, chunk, count, pathOf(from, to, via)]);
    schedule.emit(step, { reduce: sink(1), copy: sink(0) });
    steps.push(transfers);
    yield;
  }
  return {
    nRanks,
    nChunks,
    stepsPerPhase,
    steps,
    ways,
    ...(first && { first: [...first] }),
    ...(last && { last: [...last] }),
  };
}
