/**
 * The model of `transfer-times.ts` in tables, for the edges of a graph on a network with fixed paths that never changes.
 * A graph can have millions of edges, so no object is created per message.
 */
import type { Graph } from '../../api/graph.ts';
import type { Network } from '../../api/network.ts';
import type { NeighbourTraffic } from '../../api/traffic.ts';
import { createDirectRouter } from './phase-routes.ts';

/** `onUnequal` is called when times are read that are upper bounds, as for `transferTimes`. */
export function exchangeTimes(
  network: Network,
  { nNodes, start, neighbours }: Graph,
  size: number,
  onUnequal?: () => void,
): NeighbourTraffic {
  const { bandwidth, latency, interfaces } = network;
  const pathFrom = createDirectRouter(network);
  /** Number of messages on each link: while all ranks send to all neighbours, and without them. */
  const loads = new Float64Array(bandwidth.length);
  const others = new Float64Array(bandwidth.length);
  /** s, of a message while links carry `loads`, if a rank at an end of the path has `queue` messages per interface. */
  const timeOn = (path: Int32Array, loads: Float64Array, queue: number): number => {
    let delay = 0;
    let shared = 0;
    for (let i = 0; i < path.length; i++) {
      const link = path[i];
      delay += latency[link];
      shared = Math.max(shared, Math.max(loads[link], queue) / bandwidth[link]);
    }
    return delay + size * shared;
  };
  const eachPath = (visit: (path: Int32Array, place: number, from: number, to: number) => void): void => {
    for (let to = 0; to < nNodes; to++) {
      for (let place = start[to]; place < start[to + 1]; place++) {
        visit(pathFrom(neighbours[place], to), place, neighbours[place], to);
      }
    }
  };
  /** Number of messages that a rank sends or receives per interface. */
  const queueAt = (node: number): number => (interfaces > 0 ? (start[node + 1] - start[node]) / interfaces : 1);
  const together = new Float64Array(neighbours.length);
  const alone = new Float64Array(neighbours.length);
  eachPath((path) => count(path, loads, 1));
  eachPath((path, place, from, to) => {
    together[place] = timeOn(path, loads, Math.max(1, queueAt(from), queueAt(to)));
    alone[place] = timeOn(path, others, 1);
  });
  const eachSender = (senders: Int32Array, visit: (path: Int32Array, to: number) => void): void => {
    for (let to = 0; to < nNodes; to++) if (senders[to] !== to) visit(pathFrom(senders[to], to), to);
  };
  /** Whether a link limits a message, while a slower message leaves a part of its share of that link unused. */
  const wastesBandwidth = (each: (visit: (path: Int32Array) => void) => void, counts: Float64Array): boolean => {
    const limiting = new Set<number>();
    const underused = new Set<number>();
    each((path) => {
      const perByte = path.reduce((most, link) => Math.max(most, counts[link] / bandwidth[link]), 0);
      for (const link of path) (counts[link] / bandwidth[link] < perByte ? underused : limiting).add(link);
    });
    return [...limiting].some((link) => underused.has(link));
  };
  let isUnreported = bandwidth.some((rate) => rate !== bandwidth[0]);
  return {
    get together() {
      if (together.some((time) => time !== together[0]) && wastesBandwidth(eachPath, loads)) onUnequal?.();
      return together;
    },
    alone,
    timeWith(senders, times) {
      eachSender(senders, (path) => count(path, others, 1));
      const nSent = new Int32Array(interfaces > 0 ? nNodes : 0);
      if (interfaces > 0) eachSender(senders, (_, to) => nSent[senders[to]]++);
      eachSender(senders, (path, to) => {
        times[to] = timeOn(path, others, interfaces > 0 ? Math.max(1, nSent[senders[to]] / interfaces) : 1);
      });
      if (isUnreported && wastesBandwidth((visit) => eachSender(senders, visit), others)) {
        isUnreported = false;
        onUnequal?.();
      }
      // Not `fill`, because a network can have many more links than messages.
      eachSender(senders, (path) => count(path, others, -1));
    },
  };
}

/** Adds `change` to the number of messages on each link of the path. */
function count(path: Int32Array, loads: Float64Array, change: number): void {
  for (let i = 0; i < path.length; i++) loads[path[i]] += change;
}
