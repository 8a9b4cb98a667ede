/** Where NCCL's buffer has each chunk of an all-gather or reduce-scatter: first the shard of rank 0, then the shard of rank 1, and so on. */
import type { Schedule } from '../../api/schedule.ts';
import { endsOfChunks } from '../schedule/find-holders.ts';

/** Without `holders`, a chunk belongs to the rank that sends it first (`isGathered`), or that receives it last. All ranks have equally many. */
export function shardOffsets(schedule: Schedule, isGathered: boolean): Int32Array {
  const end = isGathered ? 'first' : 'last';
  const owners = schedule.holders?.[end] ?? endsOfChunks(schedule, end);
  const perRank = schedule.nChunks / schedule.nRanks;
  const nTaken = new Int32Array(schedule.nRanks);
  return Int32Array.from(owners, (rank) => rank * perRank + nTaken[rank]++);
}
