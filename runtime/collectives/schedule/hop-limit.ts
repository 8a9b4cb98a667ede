/** Refuses schedules whose messages cross so many links that a simulation would take minutes. */
import type { Finding } from '../../api/issue.ts';
import type { Network } from '../../api/network.ts';
import type { Schedule } from '../../api/schedule.ts';
import { createHopCounter, createRouter } from '../../networks/routing/routing.ts';
import { knownTrees, linksOfWay } from '../proof/chunk-trees.ts';
import { readSteps } from './read-steps.ts';

/** Maximum number of links on the paths of all messages, which take about a minute. */
const MAX_HOPS = 150_000_000;
/** One of so many transfers is used for the estimate. It is a prime number, to avoid regular patterns of the schedule. */
const SAMPLE_STRIDE = 10_007;

/** Estimates the count from the paths of some transfers. */
export function checkHopCount(
  network: Network,
  schedule: Schedule,
  nTransfers: number,
  maxHops = MAX_HOPS,
): Finding | undefined {
  if (schedule.paths) return undefined;
  const route = createRouter(network);
  const hopsBetween = createHopCounter(network, route);
  const trees = knownTrees(schedule, network);
  let nSeen = 0;
  let nHops = 0;
  let next = 0;
  if (trees) for (; next < nTransfers; next += SAMPLE_STRIDE) nHops += linksOfWay(trees, trees.way[next], route).length;
  else {
    readSteps(schedule, 0, schedule.nSteps, {
      take: ({ src, dst, length }) => {
        for (; next < nSeen + length; next += SAMPLE_STRIDE) nHops += hopsBetween(src[next - nSeen], dst[next - nSeen]);
        nSeen += length;
      },
    });
  }
  const found = (nHops / (next / SAMPLE_STRIDE)) * nTransfers;
  if (found <= maxHops) return undefined;
  const [most, all] = [maxHops, Number(found.toPrecision(2))].map((n) => n.toLocaleString('en'));
  return {
    code: 'algorithm/too-large',
    message: `expected at most ${most} links on the paths of all messages, found about ${all}`,
  };
}
