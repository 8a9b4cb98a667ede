/** The variants of the greedy all-gather that are tried on a network. */
import type { Network } from '../../../api/network.ts';
import { fastRegions } from './fast-regions.ts';
import { leastTime } from './least-time.ts';
import { type Matching, type MatchRule, matchLinks } from './match-links.ts';
import { spareLinks } from './spare-links.ts';

/** Share of the all-gather by which chunks must arrive over slow links, which leaves time to forward them. */
const LAST_SLOW_ARRIVAL = 0.8;
/** Links whose bandwidths differ by more wait too long for each other in rounds. */
const MAX_RATIO_IN_ROUNDS = 1.3;

/**
 * The one with the shortest planned time first. Besides using all links, they leave slow ones idle: always, or once
 * their chunk would arrive too late to help.
 */
export function matchingsOf(network: Network, chunkSize: number): readonly Matching[] {
  const onAllLinks = bestOfRules(network, chunkSize);
  const others = spareLinks(network, chunkSize).flatMap((links) => {
    const without = bestOfRules(withoutSpeedsOf(network, links), chunkSize, { links, deadline: 0 });
    const deadline = LAST_SLOW_ARRIVAL * Math.min(without.time, onAllLinks.time);
    return [without, bestOfRules(network, chunkSize, { links, deadline })];
  });
  return [onAllLinks, ...others, ...inRounds(network, chunkSize)].sort((a, b) => expected(a) - expected(b));
}

/**
 * Through switches, paths differ in latency, so that no rule gives rounds. On equal links, ranks stay in step anyway. On
 * similar ones, they drift apart and take each other's links, which costs more than waiting for the slowest.
 */
function inRounds(network: Network, chunkSize: number): readonly Matching[] {
  const { shape, bandwidth, latency } = network;
  const slowest = bandwidth.reduce((a, b) => Math.min(a, b), Number.POSITIVE_INFINITY);
  const fastest = bandwidth.reduce((a, b) => Math.max(a, b), 0);
  if (shape.nSwitches === 0 || fastest === slowest || fastest > MAX_RATIO_IN_ROUNDS * slowest) return [];
  const equal = { ...network, bandwidth: bandwidth.map(() => slowest), latency: latency.map(() => 0) };
  const found = bestOfRules(equal, chunkSize);
  const { start, links } = found.trees.paths;
  const latencyOf = (path: number): number =>
    links.subarray(start[path], start[path + 1]).reduce((sum, link) => sum + latency[link], 0);
  const longest = Array.from(found.trees.path, latencyOf).reduce((a, b) => Math.max(a, b), 0);
  return [{ ...found, time: found.time + found.trees.nSteps * longest }];
}

/** Gives idle links the speed of the slowest link in use, so that they do not affect the rules. */
function withoutSpeedsOf(network: Network, isIdle: Uint8Array): Network {
  const { bandwidth } = network;
  const used = isIdle.reduce(
    (best, idle, link) => (!idle && bandwidth[link] < bandwidth[best] ? link : best),
    isIdle.indexOf(0),
  );
  const masked = (values: Float64Array): Float64Array => values.map((own, link) => (isIdle[link] ? values[used] : own));
  return { ...network, bandwidth: masked(bandwidth), latency: masked(network.latency) };
}

function bestOfRules(network: Network, chunkSize: number, spare?: MatchRule['spare']): Matching {
  let best: Matching | undefined;
  for (const each of [network, ...asSlowest(network)]) {
    for (const rule of rulesFor(each)) {
      // If links are free before a chunk has arrived, ranks are not synchronized.
      const least = { time: leastTime(each, chunkSize, rule), isLockstep: rule.freeAfter === 'arrival' };
      if (best && expected(least) >= expected(best)) continue;
      const found = matchLinks(each, chunkSize, { ...rule, spare });
      if (!best || expected(found) < expected(best)) best = found;
    }
  }
  return best as Matching;
}

/** Ranks that are not synchronized compete for links, which costs about 15 % on grids. */
function expected({ time, isLockstep }: Pick<Matching, 'time' | 'isLockstep'>): number {
  return isLockstep ? time : 1.15 * time;
}

/**
 * The network with the lowest speed for all links, if they differ. Its schedule is at least as fast on the real links, so a faster link
 * never leads to a slower schedule.
 */
function asSlowest(network: Network): readonly Network[] {
  const slowest = network.bandwidth.reduce((a, b) => Math.min(a, b), Number.POSITIVE_INFINITY);
  const longest = network.latency.reduce((a, b) => Math.max(a, b), 0);
  if (network.bandwidth.every((b) => b === slowest) && network.latency.every((l) => l === longest)) return [];
  const { bandwidth, latency } = network;
  return [{ ...network, bandwidth: bandwidth.map(() => slowest), latency: latency.map(() => longest) }];
}

const RULES = (['byNumber', 'scarceFirst'] as const).flatMap((order) =>
  (['arrival', 'bytes'] as const).map((freeAfter) => ({ order, freeAfter })),
);

function rulesFor(network: Network): readonly MatchRule[] {
  const regions = fastRegions(network);
  if (!regions) return RULES;
  const byRegion = [regions.minMissing, Number.POSITIVE_INFINITY].flatMap((minMissing) =>
    RULES.filter(({ freeAfter }) => freeAfter === 'arrival').map((rule) => ({
      ...rule,
      regions: { ...regions, minMissing },
    })),
  );
  return [...RULES, ...byRegion];
}
