/**
 * Applies the limits of `checkRunSize` while the body of an algorithm runs. It uses lower bounds of the final counts, so
 * it refuses only schedules that would be refused once they are complete.
 */
import type { Collective } from '../api/collective.ts';
import { BodyError } from '../base/compiler/interpreter.ts';
import { MAX_CELLS, MAX_RANGE_MESSAGES } from '../collectives/schedule/range-limit.ts';
import { checkMoves, MAX_CHUNK_MOVES } from '../collectives/schedule/size-limit.ts';
import { countTraffic, type Traffic } from '../collectives/schedule/write-out.ts';
import type { CallerState } from './compose/compile-run.ts';
import { type Call, countMessages, splitFor } from './compose/compose-schedule.ts';

/** The guard throws a `BodyError` at the statement `at`. `collective` is absent if the use is not known. */
export function createSizeGuard(state: CallerState, collective: Collective | undefined): (at: number) => void {
  const { calls, written, hasPairs } = state;
  const { nRanks } = state.network.shape;
  const trafficOf = perSchedule<Traffic>(({ schedule }) => countTraffic(schedule));
  const messagesInRange = perSchedule(countMessages);
  let split = 1;
  /** Totals of the first `nCalls` calls. Moves are in chunks of the body. */
  const moves = { nCalls: 0, total: 0 };
  const messages = { nCalls: 0, total: 0 };

  function leastMoves(): number {
    for (; moves.nCalls < calls.length; moves.nCalls++) {
      const call = calls[moves.nCalls];
      split = splitFor(call, split, state.nChunks);
      moves.total += (trafficOf(call).nChunksSent * call.chunks.length) / call.schedule.nChunks;
    }
    if (hasPairs) return state.nChunks;
    const perPhase = (nRanks - 1) * state.nChunks;
    // Other collectives may use only one phase of the schedule.
    if (collective !== 'allReduce') return split * perPhase;
    return Math.floor(split * Math.max(2 * perPhase, written.nMoves + moves.total));
  }

  function hasTooManyMessages(): boolean {
    const limit = MAX_RANGE_MESSAGES - written.length;
    for (; messages.nCalls < calls.length && messages.total <= limit; messages.nCalls++) {
      const call = calls[messages.nCalls];
      if (trafficOf(call).nTransfers > limit) return true;
      messages.total += isRange(call.chunks) ? messagesInRange(call) : countMessages(call);
    }
    return messages.total > limit;
  }

  return (at) => {
    const nMoves = leastMoves();
    if (nMoves <= MAX_CHUNK_MOVES) return;
    if (!hasPairs && nRanks * state.nChunks * split <= MAX_CELLS && !hasTooManyMessages()) return;
    const { code, message } = checkMoves(nMoves)!;
    throw new BodyError(code, at, message, 'use fewer ranks or fewer chunks');
  };
}

function isRange(chunks: readonly number[]): boolean {
  for (let i = 1; i < chunks.length; i++) if (chunks[i] !== chunks[0] + i) return false;
  return true;
}

/** Calls with the same `GroupSchedule` share their `positions`. */
function perSchedule<T>(compute: (call: Call) => T): (call: Call) => T {
  const known = new Map<Call['positions'], T>();
  return (call) => {
    const value = known.get(call.positions) ?? compute(call);
    known.set(call.positions, value);
    return value;
  };
}
