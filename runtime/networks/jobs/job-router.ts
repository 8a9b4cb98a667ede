/** Routes the connections of a job over the links that it may use. */
import type { Network } from '../../api/network.ts';
import type { Flow, FlowsOf } from '../../api/routing.ts';
import { inverse } from '../arrange/arrange.ts';
import type { Arranged } from '../arrange/exact-order.ts';
import type { Fabric } from '../routing/fabric-of.ts';
import { degradedRouter, fabricRouter, type Routing, speedsUnder } from '../routing/fabric-router.ts';
import { createRouter } from '../routing/routing.ts';
import { fallbackRouter, type PartialRouter } from './fallback-router.ts';
import { followedByOthers } from './job-subnetwork.ts';
/** The network of a schedule, and the numbers that its vertices and links have in the fabric, if these differ. */
export interface Placement {
  readonly network: Network;
  readonly vertices?: Int32Array;
  /** Ends with the links of the fabric that `network` does not have, which the job must not use. */
  readonly links?: Int32Array;
  /** Whether messages without a routing take the paths of `network`, whose ties can break differently from the fabric's. */
  readonly keepsPaths?: boolean;
  /** Whether they take its choice among parallel links, because other messages were spread over the remaining ones. */
  readonly keepsLanes?: boolean;
}

/** Changes the flows of a connection once a fault is known. `isPinned`: whether an algorithm has chosen its path. */
export type Reroute = (flows: readonly Flow[], connection: Parameters<FlowsOf>, isPinned?: boolean) => readonly Flow[];

export interface JobRouter {
  readonly flowsOf: FlowsOf;
  /** For links that are known to have these fractions of their speed. */
  rerouteAt(speeds: Float64Array): Reroute;
  /** Whether the job was planned with PCIe or with the spines between rails. */
  readonly usesFallback: boolean;
}

/** `order` has the numbers of the placed network. */
export const placementIn = (fabric: Fabric, { network, vertices, links }: Arranged): Placement => ({
  network,
  vertices: vertices?.map((vertex) => fabric.vertices?.[vertex] ?? vertex) ?? fabric.vertices,
  links,
});

/** With the numbers of the fabric. */
export const ranksOfPlacement = ({ network, vertices }: Placement): readonly number[] =>
  Array.from({ length: network.shape.nRanks }, (_, rank) => vertices?.[rank] ?? rank);

/** The same job on `cables` with fallback paths, which it only takes after a fault. */
export const withForeignLinks = (placement: Placement, cables: Network): Placement => ({
  ...placement,
  links: followedByOthers(placement.links ?? [], cables.from.length),
});

export function jobRouter(placement: Placement, cables: Network, routing: Routing | undefined): JobRouter {
  const network = cables.beforeFallback ?? cables;
  const nOwnLinks = placement.network.from.length;
  const foreign = new Set(placement.links?.subarray(nOwnLinks));
  const isOwn = (link: number): boolean => !foreign.has(link);
  const isFallback = (link: number): boolean => link >= network.from.length;
  const usesFallback = placement.links?.subarray(0, nOwnLinks).some(isFallback) ?? false;
  const routerOn = (speeds: Float64Array, isAllowed: (link: number) => boolean): PartialRouter =>
    degradedRouter(
      cables,
      routing,
      speeds.map((speed, link) => (isAllowed(link) ? speed : 0)),
    );

  const usual = placement.keepsPaths && !routing ? plannedRouter(placement) : fabricRouter(network, routing);
  const preferred = usesFallback ? fallbackRouter(cables, isOwn, routing) : undefined;
  const onOwnLinks = foreign.size > 0 ? routerOn(speedsUnder(cables, []), isOwn) : undefined;
  const onLanes = placement.keepsLanes ? plannedRouter(placement) : undefined;
  const flowsOf: FlowsOf = (...connection) => {
    const found = preferred?.(...connection) ?? usual(...connection);
    const leavesJob = onOwnLinks && found.some(({ links }) => !Array.from(links).every(isOwn));
    const own = (leavesJob && onOwnLinks(...connection)) || found;
    const planned = onLanes?.(...connection);
    return planned && passSameVertices(cables, planned[0], own[0]) ? planned : own;
  };
  const rerouteAt: JobRouter['rerouteAt'] = (speeds) => {
    const own = routerOn(speeds, isOwn);
    const overFallback = network === cables ? undefined : routerOn(speeds, (link) => isOwn(link) || isFallback(link));
    return rerouteWith((...connection) => own(...connection) ?? overFallback?.(...connection), speeds, routing);
  };
  return { flowsOf, rerouteAt, usesFallback };
}

/** Flows stay the same object if they avoid the faults or have no alternative. Fixed paths only change if they are broken. */
export const rerouteWith =
  (around: PartialRouter, speeds: Float64Array, routing?: Routing): Reroute =>
  (flows, connection, isPinned) => {
    const least = routing && !isPinned ? 1 : Number.MIN_VALUE;
    const isHit = flows.some(({ links }) => Array.prototype.some.call(links, (link: number) => speeds[link] < least));
    return (isHit && around(...connection)) || flows;
  };

const passSameVertices = ({ to }: Network, { links }: Flow, other: Flow): boolean =>
  links.length === other.links.length && Array.from(links).every((link, hop) => to[link] === to[other.links[hop]]);

/** The paths of the network for which a job was planned, with the numbers of the fabric. */
function plannedRouter({ network, vertices, links }: Placement): FlowsOf {
  const route = createRouter(network);
  const inJob = vertices && inverse(vertices);
  return (src, dst) => {
    const path = route(inJob?.[src] ?? src, inJob?.[dst] ?? dst);
    return [{ links: links ? path.map((link) => links[link]) : path }];
  };
}
