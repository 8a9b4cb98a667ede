/** Which stored results get the warning that a later release has corrected them. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { correctedWarnings } from '../../../../runtime/report/notes/corrected-warnings.ts';
import { planned } from '../../../held-out/project.ts';
import { planBeside } from '../../networks/files/plan-beside.ts';

const SEARCH = 'with sgd(lr) for 9 steps\nsearch lr = 0.01 .. 1 log\nminimize loss within 9 runs';
const WRITTEN = 'problem level {\nstate w = [0]\nloss = mean((w[0] - labels(blobs, batch: 4)) ^ 2)\n}';
const HALVED = 'workers(2, gradient: llama3_1b(precision: bf16), computeTime: 1 s, compressor: signs)';
const TIMED = 'workers(2, accelerator: throughput(1 MFLOP/s))';
const { version: CURRENT } = JSON.parse(readFileSync('package.json', 'utf8'));

const CASES: readonly (readonly [training: string, warned: readonly string[]])[] = [
  [`softmaxRegression(iris, batch: 8) ${SEARCH}`, ['0.11.0']],
  [`level ${SEARCH}`, ['0.11.0']],
  [`p ${SEARCH}\nvary p = [deepNetwork([4], iris, batch: 8)]`, ['0.11.0']],
  [`softmaxRegression(iris, batch: 0) ${SEARCH}`, []],
  [`quadratic([1, 4]) ${SEARCH}`, []],
  ['softmaxRegression(iris, batch: 8) with sgd(0.1) for 9 steps', []],
  ['scaledEnergy(gaussianMixture) with sgd(0.1) for 9 steps', ['0.9.0', '0.11.0', '0.12.0']],
  [`quadratic([1]) with sgd(0.1) across ${HALVED} for 1 steps`, ['0.9.0', '0.11.0', '0.12.0']],
  [`quadratic([2]) with sgd(0.1) across ${HALVED.replace('bf16', 'fp32')} for 1 steps`, []],
  [
    `network(dense(4, 3), data: iris, batch: 8) with sgd(0.1) across ${TIMED} for 1 steps`,
    ['0.9.0', '0.11.0', '0.12.0'],
  ],
  [`network(dense(4, 3), data: iris, batch: 1) with sgd(0.1) across ${TIMED} for 1 steps`, []],
];

describe('the warning on corrected results', () => {
  for (const [training, warned] of CASES) {
    it(`is given for \`${training.split(' with ')[0]}\` from ${warned.join(', ') || 'no release'}`, async () => {
      const experiment = await planned(training, {}, WRITTEN);
      const versions = ['0.9.0', '0.11.0', '0.12.0', CURRENT];
      assert.deepEqual(
        versions.filter((version) => correctedWarnings(version, { experiment }).length > 0),
        warned,
      );
    });
  }

  it('is given for a posterior of a summed loss without a `scale`', async () => {
    for (const [reduction, more, isWarned] of [
      ['sum', '', true],
      ['sum', ', scale: 1', false],
      ['mean', '', false],
    ] as const) {
      const problem = `posterior(twoLayerNetwork(iris, reduction: ${reduction})${more})`;
      const [experiment] = await planBeside({}, `experiment e { train ${problem} with svgd(0.1) for 1 steps }`);
      assert.equal(correctedWarnings('0.12.0', { experiment }).length > 0, isWarned, problem);
    }
  });

  it('is given for `nccl` below one spine, for `bruck` on a switch, and for `direct` on units', async () => {
    for (const [network, algorithm, isWarned] of [
      ['leafSpine(2, 4, 1, bandwidth: 1 GB/s)', 'nccl', true],
      ['leafSpine(2, 4, 2, bandwidth: 1 GB/s)', 'nccl', false],
      ['leafSpine(2, 4, 1, bandwidth: 1 GB/s)', 'bruck', false],
      ['switched(9, bandwidth: 1 GB/s)', 'bruck', true],
      ['h100(4, nodesPerUnit: 2)', 'direct', true],
      ['h100(4, nodesPerUnit: 2)', 'hierarchical', false],
      ['h100(4)', 'direct', false],
      ['switched(9, bandwidth: 1 GB/s)', 'bruck(order: farFirst)', false],
    ] as const) {
      const [experiment] = await planBeside({}, `experiment e { allreduce 1 MB on ${network} using ${algorithm} }`);
      assert.equal(correctedWarnings('0.12.0', { experiment }).length > 0, isWarned, `${algorithm} on ${network}`);
    }
  });
});
