/** Converts a schedule to objects for printing. */
import type { Network } from '../../runtime/api/network.ts';
import type { Schedule, TransferSink } from '../../runtime/api/schedule.ts';
import { createLinksOf } from '../../runtime/collectives/schedule/cable-traffic.ts';

export interface ShownTransfer {
  readonly op: 'reduce' | 'copy';
  readonly chunk: number;
  readonly count: number;
  readonly src: number;
  readonly dst: number;
  /** A further chunk that it waits for. */
  readonly after?: number;
  /** The vertices of the path that the algorithm has pinned or planned, from `src` to `dst`. */
  readonly path?: readonly number[];
}

/** The transfers of each step; with `chunk`, only its transfers. With `network`, they have their paths. */
export function stepsOf(schedule: Schedule, chunk?: number, network?: Network): readonly (readonly ShownTransfer[])[] {
  const linksOf = network && schedule.paths && createLinksOf(network, schedule);
  return Array.from({ length: schedule.nSteps }, (_, step) => {
    const transfers: ShownTransfer[] = [];
    const keep =
      (op: ShownTransfer['op']): TransferSink['copy'] =>
      (first, src, dst, count = 1, via = -1, after = -1) => {
        const path = linksOf && via >= 0 && [src, ...linksOf(src, dst, via).map((link) => network.to[link])];
        const ends = { src, dst, ...(path && { path }) };
        if (chunk === undefined) transfers.push({ op, chunk: first, count, ...ends, ...(after >= 0 && { after }) });
        else if (first <= chunk && chunk < first + count) transfers.push({ op, chunk, count: 1, ...ends });
      };
    schedule.emit(step, { reduce: keep('reduce'), copy: keep('copy') });
    return transfers;
  });
}
