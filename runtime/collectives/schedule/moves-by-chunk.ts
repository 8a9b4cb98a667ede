/** Sorts the transfers of a schedule by chunk, so that each chunk can be followed without a cell for every rank. */
import type { Schedule, TransferSink } from '../../api/schedule.ts';

export interface Move {
  readonly step: number;
  /** The index of its transfer within the step. */
  readonly index: number;
  readonly src: number;
  readonly dst: number;
}

const FIELDS = 4;

/** Returns a function that lists the moves of a chunk in the order of the schedule. */
export function movesByChunk({ nChunks, nSteps, emit }: Schedule): (chunk: number) => readonly Move[] {
  const forEachMove = (visit: (chunk: number, step: number, index: number, src: number, dst: number) => void): void => {
    for (let step = 0; step < nSteps; step++) {
      let index = 0;
      const add: TransferSink['copy'] = (first, src, dst, count = 1) => {
        for (let chunk = first; chunk < first + count; chunk++) visit(chunk, step, index, src, dst);
        index++;
      };
      emit(step, { reduce: add, copy: add });
    }
  };
  const start = new Int32Array(nChunks + 1);
  forEachMove((chunk) => start[chunk + 1]++);
  for (let chunk = 0; chunk < nChunks; chunk++) start[chunk + 1] += start[chunk];
  const next = start.slice();
  const fields = new Int32Array(FIELDS * start[nChunks]);
  forEachMove((chunk, step, index, src, dst) => {
    const at = FIELDS * next[chunk]++;
    fields[at] = step;
    fields[at + 1] = index;
    fields[at + 2] = src;
    fields[at + 3] = dst;
  });
  return (chunk) => {
    const moves: Move[] = [];
    for (let at = FIELDS * start[chunk]; at < FIELDS * start[chunk + 1]; at += FIELDS)
      moves.push({ step: fields[at], index: fields[at + 1], src: fields[at + 2], dst: fields[at + 3] });
    return moves;
  };
}
