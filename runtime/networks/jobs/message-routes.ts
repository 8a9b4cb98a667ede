/** The routes of the single messages of a job, over the links and by the router that its collectives have. */

import type { Network } from '../../api/network.ts';
import type { Flow, FlowsOf, LinkFault } from '../../api/routing.ts';
import type { Fabric } from '../routing/fabric-of.ts';
import { degradedRouter, type Routing, speedsUnder } from '../routing/fabric-router.ts';
import type { Router } from '../routing/routing.ts';
import { needsPathsUnder, withFallbackPaths, withNeededPaths } from './fallback-paths.ts';
import { jobLinks } from './job-links.ts';
import { type JobRouter, jobRouter, placementIn, type Reroute, rerouteWith, withForeignLinks } from './job-router.ts';

export interface MessageSetting {
  /** Without faults, and with the ranks of the job. */
  readonly network: Network;
  readonly fabric: Fabric;
  readonly routing?: Routing;
  /** All faults of the run. */
  readonly faults: readonly LinkFault[];
  /** The faults around which messages are routed now. */
  readonly known: readonly LinkFault[];
}

export interface MessageRoutes {
  /** The network of the job with all links that routes can have. */
  readonly network: Network;
  route(from: number, to: number): readonly Flow[];
}

/** `routerOf` gives the paths on a whole network without a routing. */
export function messageRoutes(setting: MessageSetting, routerOf: (network: Network) => Router): MessageRoutes {
  const { network, fabric, routing, faults, known } = setting;
  const placed = withNeededPaths(network);
  const all = network.placement ? withFallbackPaths(network) : network;
  const whole = fabric.vertices ? fabric.cables.descriptor.build(fabric.cables.values) : network;
  const placement = placementIn(fabric, jobLinks(placed));
  const routerOn = (cables: Network): JobRouter => jobRouter(withForeignLinks(placement, cables), cables, routing);
  const cables = needsPathsUnder(placed, faults) ? withFallbackPaths(whole) : whole;
  const router = routerOn(cables);
  const pathOf = network.placement || routing ? undefined : routerOf(network);

  const reroutes: Reroute[] = [];
  if (known.length > 0) {
    const speeds = speedsUnder(all, known);
    reroutes.push(router.rerouteAt(speeds.subarray(0, cables.from.length)));
    // Where a collective would fail, a training continues over the spines, or else through idle ranks.
    if (network.placement && faults.some(({ speed, until }) => speed === 0 && until === Infinity)) {
      const overSpines = routerOn(withFallbackPaths(whole)).rerouteAt(speeds);
      const throughIdleRanks = degradedRouter(whole, routing, speeds.subarray(0, whole.from.length));
      reroutes.push((flows, connection) => overSpines(flows, connection, true), rerouteWith(throughIdleRanks, speeds));
    }
  }
  return {
    network: all,
    route(from, to) {
      const connection: Parameters<FlowsOf> = [fabric.vertices?.[from] ?? from, fabric.vertices?.[to] ?? to, 0];
      const usual = pathOf ? [{ links: pathOf(from, to) }] : router.flowsOf(...connection);
      return reroutes.reduce((flows, reroute) => reroute(flows, connection), usual);
    },
  };
}
