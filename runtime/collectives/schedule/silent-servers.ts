/** Parameter servers whose own workers take no part in a round. They add nothing to the sum, and need no result. */
import type { Schedule } from '../../api/schedule.ts';

const originals = new WeakMap<Schedule, Schedule>();

/**
 * Removes the uploads of the `silent` ranks and the replies to them. In `allReduce`, all ranks must exchange their
 * shards directly with the servers, so that these transfers carry no data of other ranks.
 */
export function withSilentServers(allReduce: Schedule, silent: readonly number[]): Schedule {
  const isSilent = new Set(silent);
  const schedule: Schedule = {
    ...allReduce,
    symmetry: undefined,
    emit: (step, out) =>
      allReduce.emit(step, {
        reduce(chunk, src, dst, ...rest) {
          if (!isSilent.has(src)) out.reduce(chunk, src, dst, ...rest);
        },
        copy(chunk, src, dst, ...rest) {
          if (!isSilent.has(dst)) out.copy(chunk, src, dst, ...rest);
        },
      }),
  };
  originals.set(schedule, allReduce);
  return schedule;
}

/** The all-reduce whose proof also proves `schedule`. */
export const withAllRanks = (schedule: Schedule): Schedule => originals.get(schedule) ?? schedule;
