/**
 * Finds the cause of a wrong chunk after the proof with fingerprints has failed: whose contribution is wrong, how often it is counted, and which
 * transfer causes it. This uses exact counts, which would need too much memory for all chunks.
 */
import type { Schedule, TransferSink } from '../../api/schedule.ts';
import { type Cause, countFault, type ScheduleFault } from './schedule-fault.ts';

interface ChunkTransfer {
  readonly copies: boolean;
  readonly src: number;
  readonly dst: number;
  /** Index of the transfer within its step. */
  readonly index: number;
}

/** Finds what is wrong with `chunk` at `rank`. Throws if the counts are correct, because they then contradict the fingerprints. */
export function locateFault(schedule: Schedule, rank: number, chunk: number): ScheduleFault {
  const steps = transfersOf(schedule, chunk);
  const nParticipants = schedule.nRanks + (schedule.nSwitches ?? 0);
  const { rows, completions } = countContributions(schedule.nRanks, nParticipants, steps);
  const counts = rows[rank];
  const contributor = counts.findIndex((times) => times !== 1);
  if (contributor < 0) throw new Error(`expected a wrong count in chunk ${chunk} of rank ${rank}, found none`);
  const found = findCause(nParticipants, steps, rank, contributor);
  const cause = (found?.how === 'stranded' && findSkipped(steps, rank, completions)) || found;
  return countFault(rank, Math.floor(chunk / (schedule.chunkSplit ?? 1)), contributor, counts[contributor], cause);
}

/** Per step: the transfers that contain the chunk. */
function transfersOf(schedule: Schedule, chunk: number): readonly (readonly ChunkTransfer[])[] {
  const steps: ChunkTransfer[][] = [];
  for (let step = 0; step < schedule.nSteps; step++) {
    const transfers: ChunkTransfer[] = [];
    let index = -1;
    const keep = (copies: boolean, first: number, src: number, dst: number, count: number): void => {
      index++;
      if (first <= chunk && chunk < first + count) transfers.push({ copies, src, dst, index });
    };
    const out: TransferSink = {
      reduce: (first, src, dst, count = 1) => keep(false, first, src, dst, count),
      copy: (first, src, dst, count = 1) => keep(true, first, src, dst, count),
    };
    schedule.emit(step, out);
    steps.push(transfers);
  }
  return steps;
}

/** A copy that gives a rank the complete sum. */
type Completion = Omit<Cause, 'how'>;

/** How often the contribution of each rank is counted in the result of each participant. Counts can grow like 2^steps, therefore doubles. */
function countContributions(
  nRanks: number,
  nParticipants: number,
  steps: readonly (readonly ChunkTransfer[])[],
): { readonly rows: readonly Float64Array[]; readonly completions: readonly Completion[] } {
  const completions: Completion[] = [];
  const rows = Array.from({ length: nParticipants }, (_, r) => {
    const row = new Float64Array(nRanks);
    if (r < nRanks) row[r] = 1;
    return row;
  });
  for (const [step, transfers] of steps.entries()) {
    const read = transfers.map(({ src }) => rows[src].slice());
    transfers.forEach(({ copies, src, dst, index }, i) => {
      if (copies && read[i].every((times) => times === 1)) completions.push({ step, src, dst, index });
      if (copies) rows[dst] = read[i];
      else for (let r = 0; r < nRanks; r++) rows[dst][r] += read[i][r];
    });
  }
  return { rows, completions };
}

/**
 * Follows the value of `rank` back through its copies to the first rank that lacks the sum. Its peers are the ranks that first send in the same
 * step as it does, such as the other leaders of nodes. The copy that completes a peer should have had a counterpart.
 */
function findSkipped(
  steps: readonly (readonly ChunkTransfer[])[],
  rank: number,
  completions: readonly Completion[],
): Cause | undefined {
  let origin = rank;
  for (let step = steps.length - 1; step >= 0; step--) {
    const received = steps[step].find(({ dst }) => dst === origin);
    if (received && !received.copies) break;
    origin = received?.src ?? origin;
  }
  const peers = new Set(steps.find((transfers) => transfers.some(({ src }) => src === origin))?.map(({ src }) => src));
  const lastReceipt = steps.findLastIndex((transfers) => transfers.some(({ dst }) => dst === origin));
  const copy = completions.find(({ step, dst }) => step > lastReceipt && peers.has(dst));
  return copy && { ...copy, how: 'skipped', skipped: { rank: origin, lastReceipt } };
}

/** Follows one contribution through the schedule to the first transfer that makes its count at `rank` wrong. */
function findCause(
  nParticipants: number,
  steps: readonly (readonly ChunkTransfer[])[],
  rank: number,
  contributor: number,
): Cause | undefined {
  const times = new Float64Array(nParticipants);
  times[contributor] = 1;
  const causes: (Cause | undefined)[] = new Array(nParticipants).fill(undefined);
  /** Per rank: the step in which the contribution first arrived. */
  const arrivals = new Float64Array(nParticipants).fill(Number.POSITIVE_INFINITY);
  arrivals[contributor] = -1;
  /** The copy that replaced the last value with this contribution. */
  let lost: Cause | undefined;
  let stranded: Cause | undefined;
  let unsent: Cause | undefined;
  steps.forEach((transfers, step) => {
    const read = transfers.map(({ src }) => ({ times: times[src], cause: causes[src] }));
    let last: Omit<Cause, 'how'> | undefined;
    transfers.forEach(({ copies, src, dst, index }, i) => {
      const before = times[dst];
      const carried = read[i];
      times[dst] = copies ? carried.times : before + carried.times;
      const here = { step, src, dst, index };
      if (copies && before > 0 && carried.times === 0) last = here;
      if (!copies) unsent = { ...here, how: 'unsent' };
      if (before === 0 && carried.times > 0) stranded = { ...here, how: 'stranded' };
      if (times[dst] > 0) arrivals[dst] = Math.min(arrivals[dst], step);
      if (times[dst] === 1) causes[dst] = undefined;
      else if (carried.times > 0) {
        const known = copies ? carried.cause : earlier(before > 1 ? causes[dst] : undefined, carried.cause);
        causes[dst] = known ?? { ...here, how: copies ? 'replaced' : 'doubled' };
      } else if (copies)
        causes[dst] = before > 0 ? { ...here, how: 'replaced' } : (carried.cause ?? { ...here, how: 'early' });
    });
    if (last && times.every((held) => held === 0)) lost ??= { ...last, how: 'lost' };
  });
  const cause = causes[rank];
  if (cause === undefined) return times[rank] === 0 ? (lost ?? stranded ?? unsent) : undefined;
  if (cause.how !== 'early') return cause;
  // If the contribution never arrives at the sender, the cause is an earlier transfer.
  const arrival = arrivals[cause.src];
  return Number.isFinite(arrival) ? { ...cause, arrival } : (stranded ?? unsent);
}

function earlier(a: Cause | undefined, b: Cause | undefined): Cause | undefined {
  if (a === undefined || b === undefined) return a ?? b;
  return a.step <= b.step ? a : b;
}
