/** Plans one job of a fabric as if it were alone on healthy links: its algorithm, its schedule and its connections. */

import type { BoundKind, Catalog, TopologyDescriptor } from '../../api/descriptor.ts';
import type { Network } from '../../api/network.ts';
import type { RoutingDescriptor } from '../../api/routing.ts';
import type { AllReduceSpec } from '../../api/run.ts';
import { descriptorIn } from '../../bodies/kind-of-value.ts';
import { checkRankCount, unfitEngine } from '../../collectives/schedule/fabric-limits.ts';
import { beforeLanes, isOnPlanes } from '../../collectives/schedule/spread-over-lanes.ts';
import { fabricRun, type Surroundings } from '../../engines/fabric/fabric-run.ts';
import { type Job, jobOf } from '../../engines/fabric/job.ts';
import { hasOnePathEach, linkShares, type RoutedJob, routeJob, withPaths } from '../../engines/fabric/routed-job.ts';
import { addedPathsOf, withFallbackPaths } from '../../networks/jobs/fallback-paths.ts';
import { placementIn, withForeignLinks } from '../../networks/jobs/job-router.ts';
import { type Fabric, fabricOf } from '../../networks/routing/fabric-of.ts';
import type { Routing } from '../../networks/routing/fabric-router.ts';
import { wrongFlows } from '../../networks/routing/wrong-flows.ts';
import { PluginFault } from '../../sdk/validation/plugin-fault.ts';
import { failed, type PointResult } from '../point-result.ts';
import type { Prepared } from '../prepare.ts';
import { type CountedSchedule, runnableOf } from './kept-schedules.ts';
import type { CandidateInForm } from './network-forms.ts';
import type { Collectives, PreparedCollective } from './prepare-collective.ts';

export type BoundRouting = BoundKind<RoutingDescriptor>;

/** A candidate of a collective as a job. */
export interface CandidateJob {
  readonly collective: PreparedCollective;
  readonly candidate: CandidateInForm;
  readonly runnable: CountedSchedule;
  readonly job: Job;
}

export interface PlannedJob extends CandidateJob {
  readonly fabric: Fabric;
  readonly cables: Network;
}

/** `best` compares its candidates by their mean over these hashes. With those of the run, it would know its collisions. */
export const TRIAL_SEEDS = [0, 1, 2, 3].map((nth) => 2 ** 31 - 1 - nth);

export function planJob(
  catalog: Catalog,
  collectives: Collectives,
  spec: AllReduceSpec,
  topology: BoundKind<TopologyDescriptor>,
  routing: BoundRouting | undefined,
): Prepared<PlannedJob> {
  const tooLarge = spec.messages ? undefined : checkRankCount(topology.descriptor.shape(topology.values).nRanks);
  if (tooLarge) return failed(tooLarge);
  const prepared = collectives.prepare(spec);
  if (!prepared.ok) return prepared;
  const collective = prepared.value;
  const fabric = fabricOf(topology);
  const built = fabric.vertices ? fabric.cables.descriptor.build(fabric.cables.values) : collective.network;
  const cables = addedPathsOf(collective.network) ? withFallbackPaths(built) : built;
  // An algorithm on all cables takes the same paths as without faults and other jobs.
  const keepsPaths = !fabric.vertices && !spec.messages;

  const asJob = (candidate: CandidateInForm): Prepared<CandidateJob> => {
    const found = collective.runnableOf(candidate);
    if (!found.ok) return found;
    const order = collective.orderOf(candidate);
    // A routing chooses among parallel links itself, and the paths of a placed job through planes depend on its ports.
    const { schedule } = found.value;
    const original = (routing || (!keepsPaths && isOnPlanes(schedule))) && beforeLanes(schedule);
    const runnable = original ? runnableOf(original, order.network) : found.value;
    const keepsLanes = beforeLanes(runnable.schedule) !== undefined;
    const job = jobOf(runnable, { ...placementIn(fabric, order), keepsPaths, keepsLanes }, routing !== undefined);
    return { ok: true, value: { collective, candidate, runnable, job } };
  };
  const seeds = routing?.descriptor.isRandom ? TRIAL_SEEDS : [0];
  const routedWith = (job: Job, seed: number) => routeJob(job, 0, cables, seeded(catalog, routing, seed));
  const run = (candidate: CandidateInForm, limit: number): PointResult => {
    const found = asJob(candidate);
    if (!found.ok) return found;
    let [sum, result]: [number, PointResult] = [0, { ok: true, metrics: {} }];
    for (const seed of seeds) {
      if (sum > limit * seeds.length) break;
      const routed = scheduleOnFabric(catalog, found.value, routedWith(found.value.job, seed), routing, {
        cables,
        faults: [],
      });
      if (!routed.ok) return routed;
      result = collective.trial(candidate, limit * seeds.length - sum, routed.value);
      if (!result.ok) return result;
      sum += result.metrics.time ?? 0;
    }
    return result.ok ? { ...result, metrics: { ...result.metrics, time: sum / seeds.length } } : result;
  };
  const leastOf = (candidate: CandidateInForm): number => {
    const found = asJob(candidate);
    if (!found.ok || collective.engine.hasLibraryCosts) return 0;
    const busiest = (seed: number): number =>
      linkShares(routedWith(found.value.job, seed)).reduce(
        (most, share, link) => Math.max(most, share / (cables.rated ?? cables.bandwidth)[link]),
        0,
      );
    return (collective.size * seeds.reduce((sum, seed) => sum + busiest(seed), 0)) / seeds.length;
  };

  // A library chooses by the speeds of links, without knowing the routes.
  const isBlind = (!routing && !fabric.vertices) || descriptorIn('algorithm', spec.algorithm, catalog)?.hasLibraryCosts;
  const hasChoice = collective.isChosen || collective.candidates.length > 1;
  const chosen = hasChoice ? collective.fastest(isBlind ? undefined : { run, leastOf }) : undefined;
  if (chosen && !chosen.result.ok) return chosen.result;
  const planned = asJob(chosen?.candidate ?? collective.candidates[0]);
  return planned.ok ? { ok: true, value: { ...planned.value, fabric, cables } } : planned;
}

/** The same job on the `shared` cables and their fallback paths, which another job or a fault needs. */
export function besideFallbackPaths(planned: PlannedJob, shared: Network): PlannedJob {
  if (addedPathsOf(planned.cables)) return planned;
  const cables = withFallbackPaths(shared);
  return { ...planned, cables, job: { ...planned.job, placement: withForeignLinks(planned.job.placement, cables) } };
}

/** What a plugin returns is checked. */
export function seeded(catalog: Catalog, routing: BoundRouting | undefined, seed: number): Routing | undefined {
  if (!routing) return undefined;
  const { descriptor, values } = routing;
  const create: Routing = (network) => {
    const flowsOf = descriptor.create(network, values, seed);
    if (catalog.isBuiltIn?.('routing', descriptor.name) && !descriptor.source) return flowsOf;
    return (src, dst, connection) => {
      const flows = flowsOf(src, dst, connection);
      const wrong = wrongFlows(network, src, dst, flows);
      if (wrong) throw new PluginFault(`the routing \`${descriptor.name}\`: ${wrong}`);
      return flows;
    };
  };
  return Object.assign(create, { alternatesPlanes: descriptor.alternatesPlanes, isRandom: descriptor.isRandom });
}

/** The schedule of a job with its routes, in the form that its engine can run. */
export function scheduleOnFabric(
  catalog: Catalog,
  { collective: { engine }, runnable }: CandidateJob,
  job: RoutedJob,
  routing: BoundRouting | undefined,
  around: Surroundings,
): Prepared<CountedSchedule> {
  const splits = !hasOnePathEach(job);
  const [hasFaults, hasNeighbors] = [around.faults.length > 0, around.neighbors !== undefined];
  const unfit = unfitEngine(engine, { routing, splits, hasFaults, hasNeighbors }, catalog);
  if (unfit) return failed(unfit);
  // Fixed paths run like those of the network itself, in the engine that would be chosen for these.
  const isFixed = !(splits || hasNeighbors || routing?.descriptor.isRandom || runnable.exactChunks);
  if (engine.simulatesFabrics && (hasFaults || !isFixed)) {
    return { ok: true, value: { ...runnable, fabric: fabricRun(job, { ...around, isExact: isFixed }) } };
  }
  return { ok: true, value: runnableOf(withPaths(runnable.schedule, job), job.placement.network) };
}
