/** The choices that the groups after `across` make together, by trial runs of all of them. */
import type { Catalog } from '../../api/descriptor.ts';
import type { AllReduceSpec } from '../../api/run.ts';
import { descriptorIn } from '../../bodies/kind-of-value.ts';
import { hasIdleRouters } from '../../networks/jobs/job-vertices.ts';
import { fabricRouter } from '../../networks/routing/fabric-router.ts';
import { type ConcurrentGroups, concurrentGroups, slowestOf } from './concurrent-groups.ts';
import { ALIKE } from './fastest-candidate.ts';
import type { FabricRunner, Setup } from './on-fabric.ts';
import { seeded, TRIAL_SEEDS } from './plan-job.ts';
import { withBusyRanks } from './some-ranks.ts';

/** One per group. */
type Lines = readonly AllReduceSpec[];

/**
 * Groups that each choose the fastest algorithm can take each other's links. Each candidate is then tried in all
 * groups at once. A library chooses without knowing of other groups.
 */
export function withCommonChoice(catalog: Catalog, fabrics: FabricRunner, lines: Lines): Lines {
  const named = descriptorIn('algorithm', lines[0].algorithm, catalog);
  const apart = lines.length > 1 && named?.candidates && !named.hasLibraryCosts ? fabrics.setUp(lines) : undefined;
  if (!apart?.ok) return lines;
  if (!trialsOf(catalog, apart.value).some(({ sharesLinks }) => sharesLinks)) return lines;
  const timeOf = (tried: Lines): number => trialTime(catalog, fabrics, tried);
  const offered = apart.value.jobs.flatMap(({ collective }) => collective.candidates);
  let best = { lines, time: timeOf(lines) };
  for (const { algorithm } of new Map(offered.map((one) => [one.algorithm.label, one])).values()) {
    const common = lines.map((line) => ({ ...line, algorithm }));
    const time = timeOf(common.slice(0, 1)) < ALIKE * best.time ? timeOf(common) : Infinity;
    if (time < ALIKE * best.time) best = { lines: common, time };
  }
  return best.lines;
}

/**
 * A grid routes messages through any chip. If keeping to their own chips makes groups leave these routes, they also try
 * the routes, and the faster run counts.
 */
export function withFasterRoutes(catalog: Catalog, fabrics: FabricRunner, lines: Lines): Lines {
  const named = descriptorIn('algorithm', lines[0].algorithm, catalog);
  if (lines.length === 1 || named?.searches || named?.hasLibraryCosts) return lines;
  const first = fabrics.setUp(lines.slice(0, 1));
  const setup = first.ok && hasIdleRouters(first.value.jobs[0].collective.network) ? fabrics.setUp(lines) : undefined;
  if (!setup?.ok) return lines;
  const { jobs, routing } = setup.value;
  const flowsOf = fabricRouter(jobs[0].cables, seeded(catalog, routing, TRIAL_SEEDS[0]));
  const leavesRoutes = jobs.some(({ job: { placement, connections } }) => {
    const foreign = new Set(placement.links?.subarray(placement.network.from.length));
    const flows = connections.flatMap(({ src, dst, channel, path }) => (path ? [] : flowsOf(src, dst, channel)));
    return flows.some(({ links }) => Array.from(links).some((link) => foreign.has(link)));
  });
  if (!leavesRoutes) return lines;
  const routed = lines.map((line) => ({ ...line, topology: withBusyRanks(line.topology, []) }));
  return trialTime(catalog, fabrics, routed) < ALIKE * trialTime(catalog, fabrics, lines) ? routed : lines;
}

function trialsOf(catalog: Catalog, setup: Setup): readonly ConcurrentGroups[] {
  const seeds = setup.routing?.descriptor.isRandom ? TRIAL_SEEDS : [0];
  return seeds.map((seed) => concurrentGroups(catalog, { ...setup, faults: [] }, setup.jobs.length, seed));
}

/** s of all groups together on healthy links, summed over the trials. */
function trialTime(catalog: Catalog, fabrics: FabricRunner, lines: Lines): number {
  try {
    const setup = fabrics.setUp(lines);
    if (!setup.ok) return Infinity;
    const runs = trialsOf(catalog, setup.value).map(({ run }) => run(true));
    return runs.reduce((sum, run) => sum + (run.ok ? (slowestOf(run.value).metrics.time ?? 0) : Infinity), 0);
  } catch {
    // As for one group, a candidate that cannot run is skipped.
    return Infinity;
  }
}
