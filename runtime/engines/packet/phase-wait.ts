/** Measures the cost of separate schedule tables for the two phases of an all-reduce. */
import type { WrittenSchedule } from '../../api/schedule.ts';
import type { Tables } from './tables.ts';

/** The longest time in s for which the first complete sums wait for the other reductions of their rank. */
export function phaseWait({ split, nReceived }: Tables, written: WrittenSchedule, finish: Float64Array): number {
  if (split === 0) return 0;
  const { nTransfers, step, src, dst, chunk, count } = written.transfers;
  const chunkReduced = new Float64Array(written.nChunks);
  const rankReduced = new Float64Array(nReceived.length);
  let t = 0;
  for (; t < nTransfers && step[t] < split; t++) {
    chunkReduced[chunk[t]] = Math.max(chunkReduced[chunk[t]], finish[t]);
    rankReduced[dst[t]] = Math.max(rankReduced[dst[t]], finish[t]);
  }
  let longest = 0;
  for (; t < nTransfers && step[t] === split; t++) {
    const ready = chunkReduced.subarray(chunk[t], chunk[t] + count[t]).reduce((a, b) => Math.max(a, b), 0);
    // A range of chunks has its time at the first chunk only.
    if (ready > 0) longest = Math.max(longest, rankReduced[src[t]] - ready);
  }
  return longest;
}
