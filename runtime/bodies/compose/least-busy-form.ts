/** Selects among the schedules that a called algorithm has for the forms of an uneven network. A body cannot simulate them. */
import type { Finding } from '../../api/issue.ts';
import type { Network } from '../../api/network.ts';
import { runToEnd } from '../../base/numbers/run-to-end.ts';
import { chunksPerLink } from '../../collectives/schedule/cable-traffic.ts';
import type { CollectiveSchedule } from '../../collectives/schedule/collective-schedule.ts';

/** Schedules for the even network are more regular, which is worth this factor on the busiest link. */
const EVEN_BONUS = 1.05;

type Built = CollectiveSchedule | Finding;

/** The one whose busiest link finishes first. `built` is in the order of `formsOf`. */
export function leastBusyForm(network: Network, built: readonly Built[]): Built {
  if (built.length === 1) return built[0];
  const times = built.map((one, form) => {
    if ('code' in one) return Number.POSITIVE_INFINITY;
    const chunks = runToEnd(chunksPerLink(network, one.schedule));
    const busiest = chunks.reduce((most, count, link) => Math.max(most, count / network.bandwidth[link]), 0);
    return ((form === 0 ? EVEN_BONUS : 1) * busiest) / Math.max(1, one.schedule.nChunks);
  });
  return built[times.indexOf(Math.min(...times))];
}
