/**
 * The values of all chunks at all ranks during a proof, and the writes of one step, which are applied after all its reads. Most of the time of a
 * proof is spent here, therefore it uses typed arrays; if transfers contain many chunks, equal neighbouring chunks are stored as one run.
 */
import { enlarged } from '../../base/numbers/enlarged.ts';
import { ChunkRuns } from '../schedule/chunk-runs.ts';
import { addInField } from './fingerprints.ts';

export interface StepBuffer {
  /** Reads chunks at `src` now, and writes them to `dst` at the next `apply`. */
  add(copies: boolean, src: number, dst: number, chunk: number, count: number): void;
  /**
   * Applies the writes in order and empties the buffer. If a chunk is copied to and written again in the same step, returns the first such cell (rank
   * times number of chunks, plus chunk), otherwise -1.
   */
  apply(step: number): number;
  /** The value of a chunk at a rank. */
  at(rank: number, chunk: number): number;
  /** The first cell of the first `nRanks` ranks with another value; -1 if there is none. */
  firstWithout(value: number, nRanks: number): number;
}

/**
 * `initial`: the value of each rank, and of each switch that takes part, for all of its chunks. With `owners`, a chunk has this value only at its
 * owner.
 */
export class CellBuffer implements StepBuffer {
  private readonly state: Float64Array;
  /** Per cell: 2 times the last step that wrote it, plus 1 if that was a copy. */
  private readonly lastWrite: Int32Array;
  private values = new Float64Array(0);
  /** The cell to write; its complement for a copy. */
  private targets = new Int32Array(0);
  private nWrites = 0;
  private readonly nChunks: number;

  constructor(initial: Float64Array, nChunks: number, owners?: ArrayLike<number>) {
    this.nChunks = nChunks | 0;
    const state = new Float64Array(initial.length * nChunks);
    if (owners)
      for (let chunk = 0; chunk < nChunks; chunk++) state[owners[chunk] * nChunks + chunk] = initial[owners[chunk]];
    else for (const [rank, value] of initial.entries()) state.fill(value, rank * nChunks, (rank + 1) * nChunks);
    this.state = state;
    this.lastWrite = new Int32Array(state.length).fill(-1);
  }

  add(copies: boolean, src: number, dst: number, chunk: number, count: number): void {
    const first = this.nWrites;
    this.nWrites += count;
    if (this.nWrites > this.values.length) this.grow();
    const { state, values, targets } = this;
    const from = src * this.nChunks + chunk;
    const to = dst * this.nChunks + chunk;
    for (let i = 0; i < count; i++) {
      values[first + i] = state[from + i];
      targets[first + i] = copies ? ~(to + i) : to + i;
    }
  }

  apply(step: number): number {
    const { state, lastWrite, values, targets, nWrites } = this;
    this.nWrites = 0;
    let conflict = -1;
    for (let i = 0; i < nWrites; i++) {
      const copies = targets[i] < 0;
      const cell = copies ? ~targets[i] : targets[i];
      if (isConflict(lastWrite[cell], step, copies) && conflict < 0) conflict = cell;
      lastWrite[cell] = 2 * step + (copies ? 1 : 0);
      state[cell] = copies ? values[i] : addInField(state[cell], values[i]);
    }
    return conflict;
  }

  at(rank: number, chunk: number): number {
    return this.state[rank * this.nChunks + chunk];
  }

  firstWithout(value: number, nRanks: number): number {
    const { state } = this;
    const end = nRanks * this.nChunks;
    for (let cell = 0; cell < end; cell++) if (state[cell] !== value) return cell;
    return -1;
  }

  private grow(): void {
    this.values = enlarged(this.values, 2 * this.nWrites);
    this.targets = enlarged(this.targets, 2 * this.nWrites);
  }
}

/** The same for transfers with many chunks. */
export function createRunBuffer(initial: Float64Array, nChunks: number, owners?: Int32Array): StepBuffer {
  const state = Array.from(initial, (value) => new ChunkRuns(nChunks, owners ? 0 : value));
  for (const [chunk, owner] of owners?.entries() ?? []) {
    const runs = state[owner];
    const run = runs.cut(chunk);
    runs.join(run, runs.cut(chunk + 1), initial[owner]);
    runs.merge(run, run + 1);
  }
  const lastWrite = Array.from(initial, () => new ChunkRuns(nChunks, -1));
  let writes: { readonly copies: boolean; readonly dst: number; from: number; to: number; readonly value: number }[] =
    [];
  return {
    add(copies, src, dst, chunk, count) {
      const { starts, values } = state[src];
      for (let run = state[src].find(chunk); starts[run] < chunk + count; run++) {
        const from = Math.max(chunk, starts[run]);
        const to = Math.min(chunk + count, starts[run + 1]);
        writes.push({ copies, dst, from, to, value: values[run] });
      }
    },
    apply(step) {
      let conflict = -1;
      for (const { copies, dst, from, to, value } of writes) {
        const written = lastWrite[dst];
        const first = written.cut(from);
        const end = written.cut(to);
        for (let run = first; run < end && conflict < 0; run++) {
          if (isConflict(written.values[run], step, copies)) conflict = dst * nChunks + written.starts[run];
        }
        written.join(first, end, 2 * step + (copies ? 1 : 0));
        const held = state[dst];
        const firstRun = held.cut(from);
        const endRun = held.cut(to);
        if (copies) held.join(firstRun, endRun, value);
        else for (let run = firstRun; run < endRun; run++) held.values[run] = addInField(held.values[run], value);
        held.merge(firstRun, copies ? firstRun + 1 : endRun);
      }
      // Only writes of the same step conflict, and fewer runs are faster to cut.
      for (const { dst } of writes) lastWrite[dst].join(0, lastWrite[dst].nRuns, -1);
      writes = [];
      return conflict;
    },
    at: (rank, chunk) => state[rank].values[state[rank].find(chunk)],
    firstWithout(value, nRanks) {
      for (let rank = 0; rank < nRanks; rank++) {
        const { starts, values, nRuns } = state[rank];
        for (let run = 0; run < nRuns; run++) if (values[run] !== value) return rank * nChunks + starts[run];
      }
      return -1;
    },
  };
}

/** Whether a write conflicts with an earlier one. `written`: 2 times the last step that wrote the cell, plus 1 if that was a copy. */
const isConflict = (written: number, step: number, copies: boolean): boolean =>
  written >> 1 === step && (copies || (written & 1) === 1);
