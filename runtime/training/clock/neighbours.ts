/** Blocking messages along the edges of a graph, from tables of their times on a network that never changes. */

import type { Graph } from '../../api/graph.ts';
import type { NeighbourTraffic } from '../../api/traffic.ts';
import type { Ledger } from './ledger.ts';
import { ticksOf } from './ticks.ts';

export interface Neighbours {
  exchange(early: boolean): void;
  exchangeWith(senders: Int32Array, early: boolean): void;
  meet(a: number, b: number): void;
  meetAt(ends: Int32Array, edges: Float64Array, from: number, to: number): void;
  visit(worker: number, neighbour: number): void;
}

/** `before`: ticks, the time until which each worker was busy after the last exchange. It continues when the messages change. */
export function createNeighbours(
  ledger: Ledger,
  graph: Graph,
  size: number,
  times: NeighbourTraffic,
  before: Float64Array,
): Neighbours {
  const { nNodes, start, neighbours } = graph;
  const { timeWith } = times;
  /** Read at the first exchange. */
  let together: Float64Array = new Float64Array(0);
  const alone = inTicks(times.alone);
  /** Time of a message while all workers send, if it is equal for all and every worker has a neighbour. */
  let alike: number | undefined;
  /** Time of a message without other traffic, if it is equal for all edges and both directions. The edge then need not be searched. */
  const same = !graph.isOneWay && alone.every((ticks) => ticks === alone[0]) ? alone[0] : undefined;
  /** Times of messages against the direction of a link, by receiver and sender. They take a detour. */
  const detours = new Map<number, number>();
  const timeOf = (node: number, other: number): number => {
    if (same !== undefined) return same;
    const edge = edgeIndex(graph, node, other);
    return neighbours[edge] === other ? alone[edge] : timeOfDetour(node, other);
  };
  const timeOfDetour = (node: number, other: number): number => {
    const known = detours.get(node * nNodes + other);
    if (known !== undefined) return known;
    const senders = Int32Array.from(durations, (_, worker) => (worker === node ? other : worker));
    timeWith(senders, durations);
    detours.set(node * nNodes + other, ticksOf(durations[node]));
    return ticksOf(durations[node]);
  };
  const { now } = ledger;
  /** s, by worker, for `exchangeWith`. */
  const durations = new Float64Array(nNodes);
  function meet(a: number, b: number): void {
    const ofA = now[a];
    const ofB = now[b];
    const toA = timeOf(a, b);
    const toB = timeOf(b, a);
    ledger.receive(a, ofB + toA, toA);
    ledger.receive(b, ofA + toB, toB);
    ledger.sendDirect(2 * size);
    ledger.onSent?.(a, size);
    ledger.onSent?.(b, size);
  }
  function exchangeOneByOne(): void {
    for (let worker = 0; worker < nNodes; worker++) {
      let last = 0;
      let duration = 0;
      for (let k = start[worker]; k < start[worker + 1]; k++) {
        const arrival = before[neighbours[k]] + together[k];
        if (arrival <= last) continue;
        last = arrival;
        duration = together[k];
      }
      ledger.receive(worker, last, duration);
    }
  }
  return {
    exchange(early) {
      if (together.length === 0) {
        together = inTicks(times.together);
        alike = together.every((ticks) => ticks === together[0]) && hasNeighbours(graph) ? together[0] : undefined;
      }
      if (!early) before.set(now);
      // Messages that leave together and take equally long arrive together.
      if (alike !== undefined && areEqual(before)) {
        const arrival = before[0] + alike;
        for (let worker = 0; worker < nNodes; worker++) ledger.receive(worker, arrival, alike);
      } else exchangeOneByOne();
      before.set(now);
      ledger.sendDirect(size * neighbours.length);
      if (ledger.onSent) for (const sender of neighbours) ledger.onSent(sender, size);
    },
    exchangeWith(senders, early) {
      if (!early) before.set(now);
      timeWith(senders, durations);
      for (let worker = 0; worker < nNodes; worker++) {
        const sender = senders[worker];
        if (sender === worker) continue;
        const duration = ticksOf(durations[worker]);
        ledger.receive(worker, before[sender] + duration, duration);
        ledger.sendDirect(size);
        ledger.onSent?.(sender, size);
      }
      before.set(now);
    },
    meet,
    meetAt(ends, edges, from, to) {
      if (same !== undefined && !ledger.tracer && !ledger.onSent)
        ledger.receiveBoth(ends, edges, from, to, { ticks: same, bytes: size });
      else for (let k = from; k < to; k++) meet(ends[2 * edges[k]], ends[2 * edges[k] + 1]);
    },
    visit(worker, neighbour) {
      const duration = timeOf(worker, neighbour) + timeOf(neighbour, worker);
      ledger.receive(worker, now[worker] + duration, duration);
      ledger.sendDirect(2 * size);
      ledger.onSent?.(worker, size);
      ledger.onSent?.(neighbour, size);
    },
  };
}

function inTicks(seconds: ArrayLike<number>): Float64Array {
  const ticks = new Float64Array(seconds.length);
  for (let i = 0; i < ticks.length; i++) ticks[i] = ticksOf(seconds[i]);
  return ticks;
}

function hasNeighbours({ nNodes, start }: Graph): boolean {
  for (let node = 0; node < nNodes; node++) if (start[node + 1] === start[node]) return false;
  return true;
}

function areEqual(values: Float64Array): boolean {
  for (let i = 1; i < values.length; i++) if (values[i] !== values[0]) return false;
  return true;
}

/** The index of `other` among the neighbours of `node`, which are sorted. */
function edgeIndex({ start, neighbours }: Graph, node: number, other: number): number {
  let low = start[node];
  let high = start[node + 1] - 1;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (neighbours[middle] < other) low = middle + 1;
    else high = middle;
  }
  return low;
}
