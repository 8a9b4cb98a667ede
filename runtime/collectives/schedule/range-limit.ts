/**
 * The size limit of a run. The proof and the engines store a range of chunks as one entry, so a schedule that sends long
 * ranges, as recursive halving does, is limited by its messages instead of its chunks.
 */

import type { Finding } from '../../api/issue.ts';
import type { Network } from '../../api/network.ts';
import type { Schedule, TransferSink } from '../../api/schedule.ts';
import { LONG_RUN } from './chunk-runs.ts';
import { checkHopCount } from './hop-limit.ts';
import { checkScheduleSize } from './size-limit.ts';
import { LimitReached } from './transfer-counter.ts';
import { countTransfers } from './write-out.ts';

/** Each message takes up to 1 kB. Swing on a 128 x 128 torus is just below the limit. */
export const MAX_RANGE_MESSAGES = 2 ** 21;
/** Ranks times chunks. Deriving other collectives still visits every chunk. */
export const MAX_CELLS = 2 ** 30;
/** Links on the paths of all messages, which are stored. */
const MAX_HOPS = 50_000_000;

/** The arguments are the same as for `checkScheduleSize`. */
export function checkRunSize(schedule: Schedule, where?: string, leastMoves?: number): Finding | undefined {
  return unlessInRanges(schedule, checkScheduleSize(schedule, where, leastMoves));
}

/** Drops a finding about too many chunks if they are sent in few enough messages. */
export const unlessInRanges = (schedule: Schedule, tooLarge: Finding | undefined): Finding | undefined =>
  tooLarge && isSentInRanges(schedule) ? undefined : tooLarge;

/** The same for a simulation, whose time also depends on the lengths of the paths. */
export function unlessSimulatedInRanges(
  network: Network,
  schedule: Schedule,
  tooLarge: Finding | undefined,
): Finding | undefined {
  if (!tooLarge || !isSentInRanges(schedule)) return tooLarge;
  return checkHopCount(network, schedule, countTransfers(schedule), MAX_HOPS);
}

const known = new WeakMap<Schedule, boolean>();

function isSentInRanges(schedule: Schedule): boolean {
  const found = known.get(schedule) ?? hasFewLongMessages(schedule);
  known.set(schedule, found);
  return found;
}

function hasFewLongMessages(schedule: Schedule): boolean {
  if (schedule.nRanks * schedule.nChunks > MAX_CELLS) return false;
  let nMessages = 0;
  let nMoves = 0;
  const add: TransferSink['copy'] = (_chunk, _src, _dst, count = 1) => {
    nMoves += count;
    if (++nMessages > MAX_RANGE_MESSAGES) throw new LimitReached();
  };
  try {
    for (let step = 0; step < schedule.nSteps; step++) schedule.emit(step, { reduce: add, copy: add });
  } catch (error) {
    if (error instanceof LimitReached) return false;
    throw error;
  }
  return nMessages > 0 && nMoves >= LONG_RUN * nMessages;
}
