/** A job with the flows of its connections, and the load that they put on the links. */

import type { Network } from '../../api/network.ts';
import type { Flow } from '../../api/routing.ts';
import type { Schedule, TransferSink } from '../../api/schedule.ts';
import { checkFlowCount } from '../../collectives/schedule/fabric-limits.ts';
import { TooLargeError } from '../../collectives/schedule/size-limit.ts';
import { inverse } from '../../networks/arrange/arrange.ts';
import { withoutFallbackPaths } from '../../networks/jobs/fallback-paths.ts';
import { jobRouter } from '../../networks/jobs/job-router.ts';
import { balancedPaths, hasUnequalPlanes, type PlaneTrial } from '../../networks/routing/balance-planes.ts';
import type { Routing } from '../../networks/routing/fabric-router.ts';
import { countPlanes, pathsOnPlanes } from '../../networks/routing/planes.ts';
import { isClearlyShorter, trialTime } from '../flow/path-trial.ts';
import type { Job } from './job.ts';

/** A flow in the arrays that the simulation reads. */
export interface PackedFlow extends Flow {
  readonly links: Int32Array;
  readonly shares: Float64Array | undefined;
}

export interface RoutedJob extends Job {
  /** Per connection. */
  readonly flows: readonly (readonly PackedFlow[])[];
  /**
   * The flows once the routing knows that links have these fractions of their speed. A connection keeps its flows, as
   * the same object, if they avoid these links or have no alternative.
   */
  flowsAt(speeds: Float64Array): RoutedJob['flows'];
}

/** Channels have lower numbers, so that `connection` of a routing is different for every job and channel. */
const PER_JOB = 2 ** 20;

/** `nth` is the place of the job in its experiment. @throws TooLargeError */
export function routeJob(job: Job, nth: number, cables: Network, routing: Routing | undefined): RoutedJob {
  const network = withoutFallbackPaths(cables);
  const { flowsOf, rerouteAt, usesFallback } = jobRouter(job.placement, cables, routing);
  const counted = { nFlows: 0, nLinks: 0 };
  const routed = job.connections.map(({ src, dst, channel, path }) => {
    const found = path ? [{ links: path }] : flowsOf(src, dst, nth * PER_JOB + channel);
    counted.nFlows += found.length;
    for (const { links } of found) counted.nLinks += links.length;
    const tooLarge = checkFlowCount(counted);
    if (tooLarge) throw new TooLargeError(tooLarge.message);
    return found.map(packed);
  });
  const alternatesPlanes = routing ? routing.alternatesPlanes : !job.placement.keepsPaths && network.shape.spread;
  const isByChannels = job.connections.some(({ channel }) => channel !== 0);
  const takesTurns = isByChannels || routing !== undefined || network.shape.spread === 'inTurn';
  const spread = isByChannels ? onPlanes : onBalancedPlanes;
  const hasPlanes = alternatesPlanes && takesTurns && !usesFallback && countPlanes(network) > 1;
  const flows = hasPlanes ? spread(job, network, routed) : routed;
  const flowsAt: RoutedJob['flowsAt'] = (speeds) => {
    const reroute = rerouteAt(speeds);
    return job.connections.map(({ src, dst, channel, path }, c) => {
      const found = reroute(flows[c], [src, dst, nth * PER_JOB + channel], path !== undefined);
      return found === flows[c] ? flows[c] : found.map(packed);
    });
  };
  return { ...job, flows, flowsAt };
}

/** Moves the connections that the routing has given one path to the planes of their channels. */
function onPlanes({ connections }: Job, network: Network, flows: RoutedJob['flows']): RoutedJob['flows'] {
  const paths = connections.map(({ channel, path }, c) => {
    const [{ links, shares }, ...others] = flows[c];
    return { channel, links: path || shares || others.length > 0 ? [] : links };
  });
  return pathsOnPlanes(network, paths).map((links, c) => (links ? [packed({ links })] : flows[c]));
}

/** The same for a job without channels, if it has only some ranks or the planes differ. */
function onBalancedPlanes(
  { connections, placement, forTrial }: Job,
  network: Network,
  flows: RoutedJob['flows'],
): RoutedJob['flows'] {
  const isWhole = placement.network.shape.nRanks === network.shape.nRanks;
  const isMovable = connections.every(({ path }) => !path) && hasOnePathEach({ flows });
  if (!isMovable || (isWhole && !hasUnequalPlanes(network))) return flows;
  const paths = connections.map(({ chunks, steps }, c) => ({ chunks, steps, links: flows[c][0].links }));
  const winsTrial: PlaneTrial = (moved, on) => {
    const after = forTrial(moved);
    const before = forTrial(paths.map(({ links }) => links));
    return after && before && isClearlyShorter(trialTime(on, after), trialTime(on, before));
  };
  return balancedPaths(network, paths, winsTrial)?.map((links) => [packed({ links })]) ?? flows;
}

const packed = ({ links, shares }: Flow): PackedFlow => ({
  links: links instanceof Int32Array ? links : new Int32Array(links),
  shares: shares && Array.prototype.some.call(shares, (share) => share !== 1) ? new Float64Array(shares) : undefined,
});

/** Per link of the fabric: what it carries, as a fraction of all chunks of the job. */
export function linkShares({ connections, flows, nChunks, placement }: RoutedJob): Float64Array {
  const loads = new Float64Array((placement.links ?? placement.network.from).length);
  connections.forEach(({ chunks }, c) => {
    const part = chunks / nChunks / flows[c].length;
    for (const { links, shares } of flows[c]) {
      for (let i = 0; i < links.length; i++) loads[links[i]] += part * (shares?.[i] ?? 1);
    }
  });
  return loads;
}

export const hasOnePathEach = ({ flows }: Pick<RoutedJob, 'flows'>): boolean =>
  flows.every((ofConnection) => ofConnection.length === 1 && !ofConnection[0].shares);

/**
 * The schedule of a job that `hasOnePathEach`, with these paths written in, so that any engine can run it. It has no
 * symmetry, because fast paths assume that all ranks have equal routes.
 */
export function withPaths({ symmetry: _, ...schedule }: Schedule, job: RoutedJob): Schedule {
  const inJob = job.placement.links && inverse(job.placement.links);
  const start = new Int32Array(job.flows.length + 1);
  job.flows.forEach(([{ links }], c) => {
    start[c + 1] = start[c] + links.length;
  });
  const links = new Int32Array(start[job.flows.length]);
  job.flows.forEach(([flow], c) => {
    links.set(inJob ? flow.links.map((link) => inJob[link]) : flow.links, start[c]);
  });
  return {
    ...schedule,
    isContentionFree: false,
    paths: { start, links },
    emit: (step, out) => {
      const routed =
        (send: TransferSink['copy']): TransferSink['copy'] =>
        (chunk, src, dst, count, path = -1, after = -1, channel) =>
          send.call(out, chunk, src, dst, count, job.connectionAt(chunk, src, dst, path, channel), after);
      schedule.emit(step, { reduce: routed(out.reduce), copy: routed(out.copy) });
    },
  };
}
