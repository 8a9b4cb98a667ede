/**
 * Times of messages between any two workers. A message takes the latency of its route, plus the time that its busiest
 * link needs for all messages of the call. When the network changes, the rest of it continues at the new rate.
 */
import type { Hop, Pair, Transfer, Transfers } from '../../api/traffic.ts';
import { durationOver, latencyOf, phaseAt } from '../../training/clock/phases.ts';
import type { NetworkHistory } from './network-history.ts';
import { createDirectRouter, type PhaseRoutes, phaseRoutes } from './phase-routes.ts';

export const EQUAL_SHARES =
  'point-to-point messages get equal shares of a link even if some cannot use theirs, so the times of the others are upper bounds';

interface Routed {
  readonly hops: readonly Hop[];
  readonly latency: number;
  /** s per B; infinite during an outage. */
  readonly perByte: number;
}

/** `onUnequal` is called if messages of different speeds share a link that limits one of them. */
export function transferTimes(history: NetworkHistory, reached: number, onUnequal: () => void): Transfers {
  const { changes, phases, isHealthy } = history;
  const { interfaces, shape } = history.first.network;
  const routes: PhaseRoutes[] = [];
  const turns = new Int32Array(2 * shape.nRanks);
  const portsOf = ([from, to]: Pair): number[] => (interfaces > 0 ? [2 * from, 2 * to + 1] : []);
  /** The messages of a rank with few interfaces use them in turn. */
  const nicOf = (port: number): number => shape.nLinks + port * interfaces + (turns[port]++ % interfaces);

  function routeAll(pairs: readonly Pair[], phase: number): readonly Routed[] {
    routes[phase] ??= phaseRoutes(history, phases[phase], reached, createDirectRouter);
    const paths = pairs.map(([from, to]) => routes[phase].route(from, to));
    const queues = countOf(interfaces > 0 ? pairs.flatMap(portsOf) : []);
    const loads = new Map<number, number>();
    for (const hops of paths) for (const { link, share } of hops) loads.set(link, (loads.get(link) ?? 0) + share);
    const routed = paths.map((hops, k) => {
      const queue = Math.max(1, ...portsOf(pairs[k]).map((port) => (queues.get(port) ?? 0) / interfaces));
      let perByte = 0;
      for (const { link, share, bandwidth } of hops) {
        perByte = Math.max(perByte, Math.max(loads.get(link) ?? 0, queue * share) / bandwidth);
      }
      return { hops, latency: latencyOf(hops), perByte };
    });
    if (wastesBandwidth(routed, loads)) onUnequal();
    return routed;
  }

  return (pairs, size) => {
    const byPhase = [routeAll(pairs, 0)];
    const routedIn = (phase: number): readonly Routed[] => {
      byPhase[phase] ??= routeAll(pairs, phase);
      return byPhase[phase];
    };
    return pairs.map((pair, k): Transfer => {
      const [from, to] = pair;
      const { hops, latency, perByte } = byPhase[0][k];
      const links = [...hops.map(({ link }) => link), ...portsOf(pair).map(nicOf)];
      const transfer = { from, to, time: latency + size * perByte, latency, links };
      if (isHealthy || size === 0) return size === 0 ? { ...transfer, time: latency } : transfer;
      const timeFrom = (start: number): number => {
        const time = durationOver(changes, start, (phase) => size * routedIn(phase)[k].perByte);
        if (time === Infinity) throw history.disconnected(`worker ${from} and worker ${to}`);
        return routedIn(phaseAt(changes, start + time))[k].latency + time;
      };
      return { ...transfer, timeFrom };
    });
  };
}

/** Whether a link limits a message, while a slower message leaves a part of its share of that link unused. */
function wastesBandwidth(routed: readonly Routed[], loads: ReadonlyMap<number, number>): boolean {
  if (routed.every(({ perByte }) => perByte === routed[0].perByte)) return false;
  const limiting = new Set<number>();
  const underused = new Set<number>();
  for (const { hops, perByte } of routed) {
    for (const { link, bandwidth } of hops) {
      ((loads.get(link) ?? 0) / bandwidth < perByte * (1 - 1e-9) ? underused : limiting).add(link);
    }
  }
  return [...limiting].some((link) => underused.has(link));
}

/** How often each number occurs. */
export function countOf(numbers: readonly number[]): ReadonlyMap<number, number> {
  const counts = new Map<number, number>();
  for (const number of numbers) counts.set(number, (counts.get(number) ?? 0) + 1);
  return counts;
}
