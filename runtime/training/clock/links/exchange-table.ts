/**
 * The fast path for blocking exchanges along all edges of a graph, on a network that never changes. While no other
 * traffic is in flight and each message has a fixed share of its links, it only waits for the previous one on its edge.
 * A graph can have millions of edges, so no object is kept per message. Times are in ticks.
 */
import type { Graph } from '../../../api/graph.ts';
import type { Load, Path, Paths } from '../../../api/traffic.ts';
import type { Ledger } from '../ledger.ts';
import { ticksOf, toleranceAt } from '../ticks.ts';
import { EQUAL_SHARES } from './equal-shares.ts';
import type { Piece } from './occupancy.ts';
import type { Transport } from './transport.ts';

export type Edges = Pick<Graph, 'start' | 'neighbours'>;

/**
 * Every worker waits for its messages. `departures` are by sender, and must not be `ledger.now` itself. Returns `false`
 * and does nothing if the fast path does not apply.
 */
export type TabledExchange = (departures: Float64Array) => boolean;

/** Returns the function that gives the exchange for messages of a size in B. */
export function createExchangeTable(
  ledger: Ledger,
  { occupancy, equalShares }: Transport,
  { start, neighbours }: Edges,
  paths: Paths,
): (size: number) => TabledExchange {
  const nWorkers = start.length - 1;
  const { length } = neighbours;
  const receivers = new Int32Array(length);
  for (let worker = 0; worker < nWorkers; worker++) receivers.fill(worker, start[worker], start[worker + 1]);
  const pathOf = (k: number) => paths(neighbours[k], receivers[k]);
  const latencies = new Float64Array(length);
  const totals = new Map<number, number>();
  const shares = new Map<number, number>();
  /** Finding a path takes most of the time, so one pass fills all tables. */
  function tabulate(k: number): Path {
    const path = pathOf(k);
    const { links, busy, latency, payload } = path.loadIn(0);
    latencies[k] = latency;
    for (let i = 0; i < links.length; i++) totals.set(links[i], (totals.get(links[i]) ?? 0) + busy[i]);
    if (payload)
      for (const [i, link] of payload.links.entries()) shares.set(link, (shares.get(link) ?? 0) + payload.bytes[i]);
    return path;
  }
  const { perByte, isDense, isFair, isAlwaysFair } = equalShares({ length, at: tabulate }, 0);
  if (length === 0 || perByte.includes(Infinity)) return () => () => false;
  const total: Load = {
    links: [...totals.keys()],
    busy: [...totals.values()],
    time: maxOf(perByte),
    payload: { links: [...shares.keys()], bytes: [...shares.values()] },
  };
  const allReceive = start.every((first, worker) => worker === 0 || first > start[worker - 1]);
  const areAlike = allReceive && areEqual(perByte) && areEqual(latencies);
  /** When the previous message on each edge was completely sent, or on all edges. */
  let ends: readonly number[] | number = -Infinity;
  let lastEnd = -Infinity;

  return (size) => {
    const sending = perByte.map((time) => ticksOf(size * time));
    const durations = perByte.map((time, k) => ticksOf(latencies[k] + size * time));

    function receiveTogether(departure: number): void {
      for (let worker = 0; worker < nWorkers; worker++) ledger.receive(worker, departure + durations[0], durations[0]);
      lastEnd = departure + sending[0];
      ends = lastEnd;
    }

    function receiveEach(departures: Float64Array): void {
      const before = ends;
      const after = new Array<number>(length);
      let latest = lastEnd;
      for (let worker = 0; worker < nWorkers; worker++) {
        let last = -1;
        let lastBegin = 0;
        let lastArrival = 0;
        for (let k = start[worker]; k < start[worker + 1]; k++) {
          const departure = departures[neighbours[k]];
          const free = typeof before === 'number' ? before : before[k];
          const begin = free > departure + toleranceAt(departure) ? free : departure;
          after[k] = begin + sending[k];
          if (after[k] > latest) latest = after[k];
          if (begin + durations[k] <= lastArrival + (last < 0 ? 0 : toleranceAt(lastArrival))) continue;
          last = k;
          lastBegin = begin;
          lastArrival = begin + durations[k];
        }
        if (last >= 0) ledger.receiveQueued(worker, departures[neighbours[last]], lastBegin, durations[last]);
      }
      ends = after;
      lastEnd = latest;
    }

    function* piecesOf(own: typeof ends): Iterable<Piece> {
      for (let k = 0; k < length; k++) {
        const to = typeof own === 'number' ? own : own[k];
        yield { from: to - sending[k], to, load: pathOf(k).loadIn(0), rate: 1 / perByte[k], amount: size };
      }
    }

    return (departures) => {
      const first = minOf(departures);
      if (size === 0 || !occupancy.isIdleFrom(first, total)) return false;
      const leaveTogether = lastEnd <= first + toleranceAt(first) && areEqual(departures);
      if (!isAlwaysFair && !(isFair && leaveTogether)) {
        if (!isDense) return false;
        occupancy.notes.add(EQUAL_SHARES);
      }
      if (leaveTogether && areAlike) receiveTogether(first);
      else receiveEach(departures);
      const own = ends;
      const weight = typeof own === 'number' ? 1 : length;
      occupancy.defer({ owner: total, end: lastEnd, weight, pieces: () => piecesOf(own) });
      occupancy.count(total, size);
      return true;
    };
  };
}

export function minOf(values: Float64Array): number {
  let min = Infinity;
  for (let i = 0; i < values.length; i++) if (values[i] < min) min = values[i];
  return min;
}

export const maxOf = (values: Float64Array): number => values.reduce((a, b) => Math.max(a, b), 0);

function areEqual(values: Float64Array): boolean {
  for (let i = 1; i < values.length; i++) if (values[i] !== values[0]) return false;
  return true;
}
