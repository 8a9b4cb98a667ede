/** Finds where the flows of a run collide. */
import type { Network } from '../../api/network.ts';
import type { Collisions } from '../../api/run.ts';
import type { SizedJob } from '../../engines/fabric/job-state.ts';
import { linkShares } from '../../engines/fabric/routed-job.ts';

/** Per link: the number of flows of all jobs that use it. */
export function flowsPerLink({ from }: Network, jobs: readonly SizedJob[]): Int32Array {
  const counts = new Int32Array(from.length);
  for (const { job } of jobs) {
    for (const flows of job.flows) for (const { links } of flows) for (const link of links) counts[link]++;
  }
  return counts;
}

/** Per link: the largest number of its flows that send in the same step. Steps of different jobs can always meet. */
export function flowsPerStep({ from }: Network, jobs: readonly SizedJob[]): Int32Array {
  const total = new Int32Array(from.length);
  for (const { job } of jobs) {
    const starting = Array.from({ length: job.nSteps + 1 }, (): number[] => []);
    const ending = starting.map((): number[] => []);
    job.connections.forEach(({ steps }, c) => {
      for (const [i, step] of steps.entries()) (i % 2 === 0 ? starting : ending)[step].push(c);
    });
    const counts = new Int32Array(from.length);
    const peaks = new Int32Array(from.length);
    const count = (connection: number, change: number): void => {
      for (const { links } of job.flows[connection]) {
        for (const link of links) {
          counts[link] += change;
          peaks[link] = Math.max(peaks[link], counts[link]);
        }
      }
    };
    for (let step = 0; step < job.nSteps; step++) {
      for (const connection of ending[step]) count(connection, -1);
      for (const connection of starting[step]) count(connection, 1);
    }
    for (const [link, peak] of peaks.entries()) total[link] += peak;
  }
  return total;
}

/** s per link for the data of all jobs; 0 where the first job sends nothing. */
export function linkTimes({ bandwidth }: Network, jobs: readonly SizedJob[]): Float64Array {
  const shares = jobs.map(({ job }) => linkShares(job));
  return bandwidth.map((speed, link) =>
    shares[0][link] > 0 ? jobs.reduce((sum, { size }, nth) => sum + size * shares[nth][link], 0) / speed : 0,
  );
}

export const longestOf = (times: Float64Array): number => times.reduce((a, b) => Math.max(a, b), 0);

/**
 * The link of the first job that needs longest; -1 if that job sends nothing. The only port of a rank carries the same
 * flows under any routing, so it only counts if no other link is used.
 */
export function slowestLink(network: Network, jobs: readonly SizedJob[]): number {
  const { from, to, outStart, shape } = network;
  const isSingle = (vertex: number): boolean =>
    vertex < shape.nRanks && (shape.groups?.rails === true || outStart[vertex + 1] - outStart[vertex] === 1);
  const all = linkTimes(network, jobs);
  const chosen = all.map((time, link) => (isSingle(from[link]) || isSingle(to[link]) ? 0 : time));
  const times = longestOf(chosen) > 0 ? chosen : all;
  return longestOf(times) > 0 ? times.indexOf(longestOf(times)) : -1;
}

export function busiestLink(
  network: Network,
  jobs: readonly SizedJob[],
  nameOf: (vertex: number) => string,
): Omit<Collisions, 'cost'> | undefined {
  const link = slowestLink(network, jobs);
  if (link < 0) return undefined;
  return {
    nFlows: flowsPerLink(network, jobs)[link],
    nPerStep: flowsPerStep(network, jobs)[link],
    from: nameOf(network.from[link]),
    to: nameOf(network.to[link]),
  };
}
