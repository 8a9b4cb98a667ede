/** The routes of messages between two workers in one phase of the network, by the same rules as in a collective. */

import type { Network } from '../../api/network.ts';
import type { Flow } from '../../api/routing.ts';
import type { Hop } from '../../api/traffic.ts';
import { messageRoutes } from '../../networks/jobs/message-routes.ts';
import { speedsUnder } from '../../networks/routing/fabric-router.ts';
import { createUncachedRouter, type Router } from '../../networks/routing/routing.ts';
import type { NetworkHistory, Phase } from './network-history.ts';

export interface PhaseRoutes {
  /** With the bandwidths that messages achieve in this phase. */
  readonly network: Network;
  route(from: number, to: number): readonly Hop[];
}

/** `reached`: the achieved fraction of the bandwidth. `routerOf` gives the paths of a run without a routing. */
export function phaseRoutes(
  { first, routing, faults: all }: NetworkHistory,
  { cabling, faults }: Phase,
  reached: number,
  routerOf: (network: Network) => Router,
): PhaseRoutes {
  const known = faults.filter(({ reroute }) => reroute === 0);
  const { network: cables, route } = messageRoutes({ ...(cabling ?? first), routing, faults: all, known }, routerOf);
  const speeds = speedsUnder(cables, faults);
  if (!cabling) speeds.fill(0);
  const network = { ...cables, bandwidth: cables.bandwidth.map((rate, link) => rate * speeds[link] * reached) };
  return { network, route: (from, to) => (from === to ? [] : hopsOf(network, route(from, to))) };
}

export const hopOn = ({ bandwidth, latency }: Network, link: number, depth: number, share = 1): Hop => ({
  link,
  share,
  depth,
  bandwidth: bandwidth[link],
  latency: latency[link],
});

/** Merges the flows of a connection, each of which carries an equal part of a message. */
function hopsOf(network: Network, flows: readonly Flow[]): readonly Hop[] {
  if (flows.length === 1 && !flows[0].shares) {
    const path: Hop[] = [];
    for (let i = 0; i < flows[0].links.length; i++) path.push(hopOn(network, flows[0].links[i], i));
    return path;
  }
  const hops = new Map<number, Hop>();
  for (const { links, shares } of flows) {
    const depths = new Map<number, number>();
    for (let i = 0; i < links.length; i++) {
      const link = links[i];
      const depth = depths.get(network.from[link]) ?? 0;
      depths.set(network.to[link], depth + 1);
      hops.set(link, hopOn(network, link, depth, (hops.get(link)?.share ?? 0) + (shares?.[i] ?? 1) / flows.length));
    }
  }
  return [...hops.values()].sort((a, b) => a.depth - b.depth);
}

/** The cable between two ranks, or else the path through switches. The result is only valid until the next call. */
export function createDirectRouter(network: Network): Router {
  const { to, outStart, outLinks } = network;
  let route: Router | undefined;
  // Reused, because a network has tens of thousands of cables.
  const cable = new Int32Array(1);
  return (src, dst) => {
    for (let k = outStart[src]; k < outStart[src + 1]; k++) {
      if (to[outLinks[k]] !== dst) continue;
      cable[0] = outLinks[k];
      return cable;
    }
    // Created on demand, because most networks without switches never need it.
    route ??= createUncachedRouter(network);
    return route(src, dst);
  };
}
