/** Routes the connections of a job over the links that it may use. */
import type { Network } from '../../api/network.ts';
import type { Flow, FlowsOf } from '../../api/routing.ts';
import { inverse } from '../../networks/arrange/arrange.ts';
import { degradedRouter, fabricRouter, type Routing, speedsUnder } from '../../networks/routing/fabric-router.ts';
import { fallbackRouter, type PartialRouter } from '../../networks/routing/fallback-router.ts';
import { createRouter } from '../../networks/routing/routing.ts';
import type { Placement } from './job.ts';

export interface JobRouter {
  readonly flowsOf: FlowsOf;
  /** The router once links are known to have these fractions of their speed. */
  routerAt(speeds: Float64Array): PartialRouter;
  /** Whether the job was planned with PCIe or with the spines between rails. */
  readonly usesFallback: boolean;
}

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
  const routerAt: JobRouter['routerAt'] = (speeds) => {
    const own = routerOn(speeds, isOwn);
    if (network === cables) return own;
    const overFallback = routerOn(speeds, (link) => isOwn(link) || isFallback(link));
    return (...connection) => own(...connection) ?? overFallback(...connection);
  };
  return { flowsOf, routerAt, usesFallback };
}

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
