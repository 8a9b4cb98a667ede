/** Prints the seconds of processor time for a gradient of each network in the argument; `networks.ts` bundles this file. */
import type { ProblemDescriptor } from '../../runtime/api/problem.ts';
import { createStream } from '../../runtime/kit/random-stream.ts';
import { blobs } from '../../runtime/plugins/datasets/blobs.ts';
import { activation } from '../../runtime/plugins/layers/activation.ts';
import { dense } from '../../runtime/plugins/layers/dense.ts';
import { network } from '../../runtime/plugins/problems/network.ts';
import { bound } from '../../runtime/testing/with-defaults.ts';

interface Setting {
  readonly widths: readonly number[];
  readonly batch: number;
  readonly precision: string;
}

/** The median of so many rounds of this length in s counts, as in `networks.py`. */
const [ROUNDS, ROUND] = [5, 0.2];

function secondsOf({ widths, batch, precision }: Setting): number {
  const layers = widths
    .slice(1)
    .flatMap((outputs, i) => [bound(dense, { inputs: widths[i], outputs, biases: true }), bound(activation, {})])
    .slice(0, -1);
  const data = bound(blobs, { samples: 1000, features: widths[0], classes: widths.at(-1)! });
  const { descriptor, values } = bound(network, { layers, data, batch, precision });
  const random = createStream(1, 0, 'bench');
  const problem = (descriptor as ProblemDescriptor).build(values, { nWorkers: 1, random });
  const [x, gradient] = [new Float64Array(problem.dimension), new Float64Array(problem.dimension)];
  problem.start(x, random);
  const times = Array.from({ length: ROUNDS }, () => {
    const start = now();
    let count = 0;
    for (; now() - start < ROUND; count++) problem.gradient(x, gradient, random);
    return (now() - start) / count;
  });
  return times.sort((a, b) => a - b)[Math.floor(ROUNDS / 2)];
}

/** s */
function now(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

console.log(JSON.stringify((JSON.parse(process.argv[2]) as readonly Setting[]).map(secondsOf)));
