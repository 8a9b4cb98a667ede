/** Predicts without a simulation whether the groups after `across` send over a common link. */
import type { Collective, ListedGroups } from '../../api/collective.ts';
import type { AlgorithmDescriptor, BoundKind, TopologyDescriptor } from '../../api/descriptor.ts';
import { isErrorFinding } from '../../api/issue.ts';
import type { Network } from '../../api/network.ts';
import type { RoutingDescriptor } from '../../api/routing.ts';
import type { Schedule, TransferSink } from '../../api/schedule.ts';
import { addedPathsOf, withFallbackPaths, withNeededPaths } from '../../networks/jobs/fallback-paths.ts';
import { jobLinks } from '../../networks/jobs/job-links.ts';
import { jobRouter, type Placement, placementIn } from '../../networks/jobs/job-router.ts';
import { placedGroup, placedVertices } from '../../networks/jobs/placed-network.ts';
import { fabricOf } from '../../networks/routing/fabric-of.ts';
import type { Routing } from '../../networks/routing/fabric-router.ts';
import { countPlanes } from '../../networks/routing/planes.ts';
import { loadsOf } from '../build/loads.ts';
import { formRuleOf, formsOf } from '../build/planning-forms.ts';
import { scheduleOfCollective } from './collective-refusal.ts';

export interface GroupLine {
  readonly topology: BoundKind<TopologyDescriptor>;
  readonly algorithm: BoundKind<AlgorithmDescriptor>;
  readonly routing: BoundKind<RoutingDescriptor> | undefined;
  readonly collective: Collective;
}

/** `likely` if the run can still choose other schedules or routes. Yields before each group. */
export function* linkSharing(
  line: GroupLine,
  groups: ListedGroups,
): Generator<void, 'certain' | 'likely' | undefined, void> {
  const { topology, collective } = line;
  const { descriptor, values } = line.algorithm;
  const fabric = fabricOf(topology);
  const whole = topology.descriptor.build(topology.values);
  const cables = fabric.cables.descriptor.build(fabric.cables.values);
  const named = line.routing ?? fabric.routing;
  const routing: Routing | undefined = named && ((network) => named.descriptor.create(network, named.values, 0));
  const sending = groups.filter(({ length }) => length > 1);
  const taken = new Set<number>();
  let hasChoice = Boolean(routing || descriptor.candidates || descriptor.forMessage || hasEqualLinks(cables));
  for (const ranks of sending) {
    yield;
    const placed = withNeededPaths(placedGroup(whole, ranks, sending.flat()));
    const job = jobLinks(placed, { isLibrary: descriptor.hasLibraryCosts });
    const forms = formsOf(job.network, formRuleOf(descriptor, values, collective), collective);
    hasChoice ||= Boolean(forms.length > 1 || job.alternative || job.network.shape.partialNodes);
    const vertices = placedVertices(whole.shape, ranks).map((vertex) => fabric.vertices?.[vertex] ?? vertex);
    const placement = placementIn({ ...fabric, vertices }, job);
    const schedule = scheduleOn(forms[0], line);
    if (!schedule) return undefined;
    const links = usedLinks(schedule, placement, addedPathsOf(placed) ? withFallbackPaths(cables) : cables, routing);
    if (links.some((link) => taken.has(link))) return hasChoice ? 'likely' : 'certain';
    for (const link of links) taken.add(link);
  }
  return undefined;
}

/** Whether a run can spread messages over planes or parallel cables. */
function hasEqualLinks(network: Network): boolean {
  const { from, to } = network;
  return countPlanes(network) > 1 || new Set(Array.from(from, (tail, link) => `${tail} ${to[link]}`)).size < to.length;
}

/** `undefined` for an algorithm that does not fit, which the proof reports. */
function scheduleOn(network: Network, { algorithm, collective }: GroupLine): Schedule | undefined {
  const { descriptor, values } = algorithm;
  if (descriptor.requires(network.shape, values).some(isErrorFinding)) return undefined;
  try {
    const built = scheduleOfCollective(descriptor, values, network, collective, loadsOf(network.shape.nRanks, 1));
    if (!('code' in built)) return built.schedule;
    // An algorithm that selects among others has only an all-reduce of its own.
    return descriptor.candidates && descriptor.build(network, values);
  } catch {
    return undefined;
  }
}

/** With the numbers of `cables`. */
function usedLinks(schedule: Schedule, placement: Placement, cables: Network, routing?: Routing): readonly number[] {
  const { vertices, links } = placement;
  const { flowsOf } = jobRouter(placement, cables, routing);
  const paths = routing && !schedule.hasPinnedPaths ? undefined : schedule.paths;
  const connections = new Map<string, readonly number[]>();
  const linksOf = (src: number, dst: number, path: number): readonly number[] =>
    paths && path >= 0
      ? Array.from(paths.links.subarray(paths.start[path], paths.start[path + 1]), (link) => links?.[link] ?? link)
      : flowsOf(vertices?.[src] ?? src, vertices?.[dst] ?? dst, 0).flatMap((flow) => Array.from(flow.links));
  const add: TransferSink['copy'] = (_chunk, src, dst, _count, path = -1) => {
    const key = `${src} ${dst} ${path}`;
    if (!connections.has(key)) connections.set(key, linksOf(src, dst, path));
  };
  for (let step = 0; step < schedule.nSteps; step++) schedule.emit(step, { reduce: add, copy: add });
  return [...connections.values()].flat();
}
