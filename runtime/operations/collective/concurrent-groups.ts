/** Times placed jobs that start together, until the last one has ended. Only jobs that share links are simulated together. */
import type { Catalog } from '../../api/descriptor.ts';
import type { Network } from '../../api/network.ts';
import type { Surroundings } from '../../engines/fabric/fabric-run.ts';
import { pipelined } from '../../engines/fabric/job.ts';
import type { SizedJob } from '../../engines/fabric/job-state.ts';
import { routeJob } from '../../engines/fabric/routed-job.ts';
import type { PointResult } from '../point-result.ts';
import type { Prepared } from '../prepare.ts';
import type { CountedSchedule } from './kept-schedules.ts';
import type { Setup } from './on-fabric.ts';
import { scheduleOnFabric, seeded } from './plan-job.ts';
import { changedNetwork, type RunChange } from './run-change.ts';

export type GroupResult = Extract<PointResult, { readonly ok: true }>;

export const slowestOf = (results: readonly GroupResult[]): GroupResult =>
  results.reduce((slowest, one) => ((one.metrics.time ?? 0) > (slowest.metrics.time ?? 0) ? one : slowest));

export interface ConcurrentGroups {
  readonly routed: readonly SizedJob[];
  readonly sharesLinks: boolean;
  /** One result per group; the slowest has the time of all. With `isTrial`, links have their rated speeds. */
  run(isTrial?: boolean): Prepared<readonly GroupResult[]>;
  /** s */
  timeWith(change: RunChange): Prepared<number>;
}

/** The first `nOwn` jobs are the groups, and the others run beside them. The functions throw `NoPathError`. */
export function concurrentGroups(
  catalog: Catalog,
  { jobs, routing, faults }: Setup,
  nOwn: number,
  seed: number,
): ConcurrentGroups {
  const [{ cables }] = jobs;
  const by = seeded(catalog, routing, seed);
  const routed = jobs.map(
    ({ job, collective: { size } }, nth): SizedJob => ({ job: routeJob(job, nth, cables, by), size }),
  );
  const asNeighbors = routed.map(({ job, size }, nth) => ({
    job: jobs[nth].candidate.protocol ? pipelined(job) : job,
    size,
  }));
  // A fault can move messages to any link.
  const components = faults.length > 0 ? jobs.map(() => 0) : componentsOf(routed, cables);
  // A library adds its costs to each job, and faults change its busy times. Otherwise one simulation times all groups.
  const isJoint =
    faults.length === 0 &&
    jobs.slice(0, nOwn).every(({ candidate, collective }) => !candidate.protocol && !collective.engine.hasLibraryCosts);

  function scheduleOf(group: number, around: Pick<Surroundings, 'cables' | 'faults'>): Prepared<CountedSchedule> {
    const members = [...jobs.keys()].filter((nth) => components[nth] === components[group]);
    const others = isJoint && members[0] !== group ? [] : members.filter((nth) => nth !== group);
    const neighbors = others.map((nth) => asNeighbors[nth]);
    const nMeasured = isJoint ? 1 + others.filter((nth) => nth < nOwn).length : 1;
    return scheduleOnFabric(catalog, jobs[group], routed[group].job, routing, {
      ...around,
      ...(others.length > 0 && { neighbors, nMeasured }),
    });
  }

  return {
    routed,
    sharesLinks: new Set(components).size < jobs.length,
    run(isTrial = false) {
      const shared = isTrial ? { ...cables, bandwidth: cables.rated ?? cables.bandwidth } : cables;
      const results: GroupResult[] = [];
      for (const [group, { collective, candidate }] of jobs.slice(0, nOwn).entries()) {
        const schedule = scheduleOf(group, { cables: shared, faults });
        const result = schedule.ok
          ? (isTrial ? collective.trial : collective.run)(candidate, undefined, schedule.value)
          : schedule;
        if (!result.ok) return result;
        results.push(result);
      }
      return { ok: true, value: results };
    },
    timeWith(change) {
      const around = {
        cables: changedNetwork({ network: cables }, change),
        faults: change.withoutFaults ? [] : faults,
      };
      let slowest = 0;
      for (const [group, { collective, candidate }] of jobs.slice(0, nOwn).entries()) {
        const schedule = scheduleOf(group, around);
        const time = schedule.ok ? collective.timeWith(change, candidate, schedule.value) : schedule;
        if (!time.ok) return time;
        slowest = Math.max(slowest, time.value);
      }
      return { ok: true, value: slowest };
    },
  };
}

/** Jobs get the same number if a chain of shared links connects them. */
function componentsOf(jobs: readonly SizedJob[], cables: Network): readonly number[] {
  let components = [...jobs.keys()];
  const lastUser = new Int32Array(cables.from.length).fill(-1);
  for (const [nth, { job }] of jobs.entries()) {
    const met = new Set<number>();
    for (const { links } of job.flows.flat()) {
      for (const link of links) {
        if (lastUser[link] >= 0) met.add(components[lastUser[link]]);
        lastUser[link] = nth;
      }
    }
    components = components.map((component) => (met.has(component) ? nth : component));
  }
  return components;
}
