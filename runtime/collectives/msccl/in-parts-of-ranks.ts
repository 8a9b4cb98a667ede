/** Numbers the chunks of an all-gather or reduce-scatter as the buffers of NCCL have them: first the part of rank 0, then that of rank 1. */
import type { Schedule, TransferSink } from '../../api/schedule.ts';
import { endsOfChunks } from '../schedule/find-holders.ts';

/** Without `holders`, a chunk belongs to the rank that sends it first (`isGathered`), or that receives it last. All ranks have equally many. */
export function inPartsOfRanks(schedule: Schedule, isGathered: boolean): Schedule {
  const { nRanks, nChunks, nSteps, emit } = schedule;
  const end = isGathered ? 'first' : 'last';
  const owners = schedule.holders?.[end] ?? endsOfChunks(schedule, end);
  const perRank = nChunks / nRanks;
  const nTaken = new Int32Array(nRanks);
  const placeOf = owners.map((rank) => rank * perRank + nTaken[rank]++);
  const moved =
    (send: TransferSink['copy']): TransferSink['copy'] =>
    (chunk, src, dst, count = 1) => {
      for (let from = chunk, to = chunk + 1; from < chunk + count; to++) {
        if (to < chunk + count && placeOf[to] === placeOf[to - 1] + 1) continue;
        send(placeOf[from], src, dst, to - from);
        from = to;
      }
    };
  return {
    nRanks,
    nChunks,
    nSteps,
    stepsPerPhase: schedule.stepsPerPhase,
    emit: (step, out) => emit(step, { reduce: moved(out.reduce), copy: moved(out.copy) }),
  };
}
