/** The flows of connections on a network: those of a routing or of the network itself, also while links are faulty. */
import type { Network } from '../../api/network.ts';
import type { Flow, FlowsOf, LinkFault, RoutingDescriptor } from '../../api/routing.ts';
import { buildNetwork } from '../build/network-builder.ts';
import { createRouter, distancesTo, type Router } from './routing.ts';

/** A routing with its arguments and its seed. */
export type Routing = ((network: Network) => FlowsOf) & Pick<RoutingDescriptor, 'alternatesPlanes' | 'isRandom'>;

/** The rounds of a training are many jobs on one network. */
const routers = new WeakMap<Network, Router>();

/**
 * Without a routing, the network routes as usual. On rails, the library chooses the GPU that forwards a message to
 * another rail, so a routing only chooses the links between these GPUs.
 */
export function fabricRouter(network: Network, routing: Routing | undefined): FlowsOf {
  const { groups, nRanks } = network.shape;
  if (routing && !groups?.rails) return routing(network);
  const route = routers.get(network) ?? createRouter(network);
  routers.set(network, route);
  if (!routing) return (src, dst) => [{ links: route(src, dst) }];
  const flowsOf = routing(network);
  return (src, dst, connection) => {
    const passed = Array.from(route(src, dst), (link) => network.to[link]);
    const stops = [src, ...passed.filter((vertex) => vertex < nRanks || vertex === dst)];
    return chained(stops.slice(1).map((stop, i) => flowsOf(stops[i], stop, connection)));
  };
}

function chained(legs: readonly (readonly Flow[])[]): readonly Flow[] {
  if (legs.length === 1) return legs[0];
  return Array.from({ length: Math.max(...legs.map((leg) => leg.length)) }, (_, i): Flow => {
    const parts = legs.map((leg) => leg[i % leg.length]);
    const links = parts.flatMap((part) => Array.from(part.links));
    if (parts.every((part) => !part.shares)) return { links };
    return { links, shares: parts.flatMap((part) => Array.from(part.links, (_, k) => part.shares?.[k] ?? 1)) };
  });
}

/** Per link: the fraction of its bandwidth that these faults leave. */
export function speedsUnder({ from, to }: Network, faults: readonly LinkFault[]): Float64Array {
  const speeds = new Float64Array(from.length).fill(1);
  for (const fault of faults) {
    for (const link of linksBetween({ from, to }, fault.from, fault.to)) speeds[link] *= fault.speed;
  }
  return speeds;
}

/** In both directions. */
export function linksBetween({ from, to }: Pick<Network, 'from' | 'to'>, a: number, b: number): number[] {
  return [...from.keys()].filter(
    (link) => (from[link] === a && to[link] === b) || (from[link] === b && to[link] === a),
  );
}

/** The router for links at these `speeds`, with the link numbers of `network`. It returns `undefined` without a path. */
export function degradedRouter(
  network: Network,
  routing: Routing | undefined,
  speeds: Float64Array,
): (...connection: Parameters<FlowsOf>) => readonly Flow[] | undefined {
  const { shape, from, to, bandwidth, latency, interfaces } = network;
  const kept = [...speeds.keys()].filter((link) => speeds[link] > 0);
  const { nRanks, nSwitches, groups, spread, uneven } = shape;
  // Grids and the order of a file no longer hold. Nodes only do if they consist of consecutive ranks.
  const nodes = shape.asWritten === 'mixed' ? undefined : groups;
  const left = buildNetwork(
    { nRanks, nSwitches, nLinks: kept.length, groups: nodes, spread, uneven },
    interfaces,
    (add) => {
      for (const link of kept) add(from[link], to[link], bandwidth[link] * speeds[link], latency[link]);
    },
  );
  const flowsOf = fabricRouter(left, routing);
  const hopsOf = distancesTo(left);
  return (src, dst, connection) =>
    hopsOf(dst)[src] < 0
      ? undefined
      : flowsOf(src, dst, connection).map(({ links, shares }) => ({
          links: Array.from(links, (i) => kept[i]),
          shares,
        }));
}
