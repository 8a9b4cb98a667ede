/** Files for tests of the command line. */

/** Two sizes and two directions of the ring; the first claim holds, the second does not. */
export const RINGS = `
topology pod = torus(4, 4, bandwidth: 16 GB/s, latency: 150 ns)

experiment rings "Two ways round" {
  allreduce size on pod using alg
  vary size = [1 MiB, 2 MiB]
  vary alg = [ring, ring(order: rank)]
  let slower = time[alg: ring(order: rank)] / time[alg: ring]
  expect stepsPerPhase == 15
  expect slower < 1 where size >= 2 MiB
}
`;

/** Runs on four ranks, and fails because a point has too many. */
export const FAILING = `
experiment growing {
  allreduce 1 MiB on ring(n, bandwidth: 1 GB/s) using halvingDoubling
  vary n = [4, 8192]
  expect time < 1 s
}
`;

export const ERROR = 'topology pod = torus(8, 8, bandwith: 16 GB/s)\n';

export const WARNING = `
experiment idle {
  allreduce 1 MiB on ring(4, bandwidth: 1 GB/s) using ring
  vary n = [1, 2]
}
`;

/** A plugin with the loss `x ^ 2 / 2`. `start` is the code of the first x. */
export const bowlFrom = (start: string): string => `import { definePlugin, defineProblem } from 'syncline/plugin';
      const bowl = defineProblem({
        name: 'bowl', summary: 'A bowl.', doc: 'A bowl.', params: {}, examples: ['bowl'],
        metrics: [{ name: 'loss', unit: '', fold: 'last', doc: 'Half the square.' }],
        facts: () => ({ dimension: 1, role: 'minimum' }),
        build: () => ({
          dimension: 1,
          start: (x) => void x.fill(${start}),
          gradient: (x, out) => void (out[0] = x[0]),
          measure: (x) => ({ loss: x[0] ** 2 / 2 }),
        }),
      });
      export default definePlugin({ apiVersion: 1, kinds: [bowl] });`;

export const BOWL = 'experiment e { train bowl with sgd(lr) for 5 steps\nvary lr = [0.1, 0.3] }';
