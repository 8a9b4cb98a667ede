/**
 * Decides whether a schedule may run on a network. Symmetric schedules are proved from one rank, others completely, unless they are too large. The
 * checker calls this while the user types, and every run before it starts.
 */

import type { Network } from '../../api/network.ts';
import type { Schedule } from '../../api/schedule.ts';
import { isSameNetwork } from '../../base/numbers/recent-results.ts';
import { treesOfLarge } from '../proof/chunk-trees.ts';
import { proofInSlices } from '../proof/prove.ts';
import { provedBySymmetry } from '../proof/prove-by-symmetry.ts';
import type { ScheduleFault } from '../proof/schedule-fault.ts';
import { checkRunSize } from './range-limit.ts';
import { withAllRanks } from './silent-servers.ts';
import { checkLeastMoves } from './size-limit.ts';

/**
 * Returns `undefined` if the schedule is proved. Also returns `undefined`, without a proof, if the complete proof would need more than `mostCells`
 * cells (ranks times chunks, 12 to 24 bytes each).
 */
export function* scheduleRefusal(
  given: Schedule,
  network: Network,
  mostCells = Number.POSITIVE_INFINITY,
): Generator<void, ScheduleFault | undefined, void> {
  const schedule = withAllRanks(given);
  const before = proved.get(schedule);
  if (before && isSameNetwork(before, network)) return undefined;
  if (!(yield* provedBySymmetry(schedule, network)) && !(yield* provedAsTrees(schedule, network, mostCells))) {
    const tooLarge = checkRunSize(schedule);
    if (tooLarge || schedule.nRanks * schedule.nChunks > mostCells) return tooLarge;
    const fault = yield* proofInSlices(schedule, network);
    if (fault) return fault;
  }
  proved.set(schedule, network);
  return undefined;
}

/** The trees are also needed by the engine of a run. They have the fewest moves possible, which need no counting. */
function* provedAsTrees(schedule: Schedule, network: Network, mostCells: number): Generator<void, boolean, void> {
  const { nRanks, nChunks } = schedule;
  if (nRanks * nChunks > mostCells || checkLeastMoves(schedule, 2 * (nRanks - 1))) return false;
  return (yield* treesOfLarge(schedule, network)) !== undefined;
}

/** The network on which each schedule was proved, because schedules are stored and requested again. */
const proved = new WeakMap<Schedule, Network>();
