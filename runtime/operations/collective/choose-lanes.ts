/**
 * Chooses the parallel links (lanes) of a schedule's messages. On separate lanes, some ranks get ahead, and their next
 * messages can then slow down those that others wait for. So the spread schedule is only used if it is not slower.
 */
import type { Network } from '../../api/network.ts';
import type { Schedule } from '../../api/schedule.ts';
import { onOneLane, onPlanes, spreadOverLanes } from '../../collectives/schedule/spread-over-lanes.ts';
import { countTransfers } from '../../collectives/schedule/write-out.ts';
import { isClearlyShorter, MAX_TRIAL_TRANSFERS, trialTime } from '../../engines/flow/path-trial.ts';
import { writeSchedule } from '../../engines/written-schedule.ts';

/** Each trial of this size takes about 0.1 s. Larger schedules are spread without a trial. */
const MAX_TRANSFERS = 10_000;

/** Channels take the planes in turn. Otherwise, the fastest for large messages in `flow`: spread over the lanes, on the routes of the network, or on one lane. */
export function chooseLanes(schedule: Schedule, network: Network): Schedule {
  const timeOf = (candidate: Schedule, on: Network): number => trialTime(on, writeSchedule(network, candidate));
  const winsTrial = (moved: Schedule, on: Network): boolean | undefined =>
    countTransfers(schedule) > MAX_TRIAL_TRANSFERS
      ? undefined
      : isClearlyShorter(timeOf(moved, on), timeOf(schedule, on));
  const inTurn = onPlanes(schedule, network, winsTrial);
  if (inTurn) return spreadOverLanes(inTurn, network);
  const spread = spreadOverLanes(schedule, network);
  const single = onOneLane(schedule, network, MAX_TRANSFERS);
  if (!single) return spread;
  const asRated = { ...network, bandwidth: network.rated ?? network.bandwidth };
  const candidates = [...new Set([spread, schedule, single])];
  const times = candidates.map((candidate) => timeOf(candidate, asRated));
  const shortest = Math.min(...times);
  return candidates.find((_, k) => !isClearlyShorter(shortest, times[k])) ?? spread;
}
