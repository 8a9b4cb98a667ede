/**
 * The fast path for long sequences of pairwise exchanges, if each edge is a cable of its own and the run sends nothing
 * else. A message then only waits for the previous one on its link. Times are in ticks.
 */
import type { Paths, Route } from '../../../api/traffic.ts';
import type { Ledger } from '../ledger.ts';
import { ticksOf, toleranceAt } from '../ticks.ts';
import type { Occupancy } from './occupancy.ts';

/** See `Clock.meetAt`. Returns `false` and does nothing if the fast path does not apply. */
export type TabledMeetings = (ends: Int32Array, edges: Float64Array, from: number, to: number) => boolean;

/** Message k goes to the worker `ends[k]`, from the other end of its edge. */
export function createMeetingTable(
  ledger: Ledger,
  occupancy: Occupancy,
  ends: Int32Array,
  paths: Paths,
  size: number,
): TabledMeetings {
  if (!occupancy.isIdleFrom(0)) return () => false;
  const routeOf = (k: number): Route => paths(ends[k ^ 1], ends[k]).loadIn(0);
  const links = new Int32Array(ends.length);
  const [seconds, sending, durations] = [0, 1, 2].map(() => new Float64Array(ends.length));
  for (let k = 0; k < ends.length; k++) {
    const route = routeOf(k);
    if (route.links.length !== 1 || route.time === Infinity) return () => false;
    links[k] = route.links[0];
    seconds[k] = size * route.time;
    sending[k] = ticksOf(seconds[k]);
    durations[k] = ticksOf(route.latency + seconds[k]);
  }
  const { now } = ledger;
  const { busy, bytes } = occupancy;
  /** By link: when its last message was completely sent. */
  const free = new Float64Array(busy.length);
  let isAlone = true;
  occupancy.defer({
    end: Infinity,
    weight: 0,
    *pieces() {
      isAlone = false;
      // Only the last message of a link can meet later ones of its sender.
      for (const [k, link] of links.entries()) {
        const load = routeOf(k);
        yield { from: 0, to: free[link], load, rate: 1 / load.time, amount: 0 };
      }
    },
  });

  function send(k: number, departure: number): void {
    const link = links[k];
    const begin = free[link] > departure + toleranceAt(departure) ? free[link] : departure;
    free[link] = begin + sending[k];
    busy[link] += seconds[k];
    bytes[link] += size;
    ledger.receiveQueued(ends[k], departure, begin, durations[k]);
  }

  return (given, edges, from, to) => {
    if (!isAlone || given !== ends) return false;
    for (let i = from; i < to; i++) {
      const k = 2 * (edges[i] | 0);
      const departure = now[ends[k]];
      send(k, now[ends[k + 1]]);
      send(k + 1, departure);
    }
    return true;
  };
}
