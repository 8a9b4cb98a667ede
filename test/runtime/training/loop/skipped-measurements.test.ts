/** `until` skips a measurement only if a lower bound proves that the step misses the target. */
import assert from 'node:assert/strict';
import type { BoundKind } from '../../../../runtime/api/descriptor.ts';
import type { ProblemDescriptor } from '../../../../runtime/api/problem.ts';
import type { Metrics, TrainSpec } from '../../../../runtime/api/run.ts';
import { createStream } from '../../../../runtime/base/random/random-stream.ts';
import { boundKind } from '../../../../runtime/bodies/bind-kinds.ts';
import { expand } from '../../../../runtime/operations/expand.ts';
import { targetBoundOf } from '../../../../runtime/operations/train/target-bound.ts';
import { builtinCatalog } from '../../../../runtime/plugins/catalog.ts';
import { lossBoundOf } from '../../../../runtime/plugins/loss-bounds/loss-bounds.ts';
import { train } from '../../../../runtime/training/loop/train.ts';
import { gradientMethod } from '../../../../runtime/training/methods/gradient-method.ts';
import { SEED } from '../../../seeded.ts';
import { cases, sample } from '../../../size.ts';
import { experimentOf, recordsOf } from './run-text.ts';
import { descend, trainingOf, walkOn } from './walk.ts';

const PROXIMAL = 'optimizer proximal(lr: positive) { x = prox(x - lr * gradient, lr) }';
const DEEP = `[convolution(3, channels: 1, filters: 3, input: 6), normalization(3, groups: 1), activation(gelu), pooling(2),
  dense(12, 7), residual([normalization(7), dense(7, 7), activation(tanh)]), dropout(10%), dense(7, 3)]`;

function randomCase(index: number) {
  const random = createStream(SEED, index, 'bounds');
  const pick = <T>(...items: T[]): T => items[random.integer(items.length)];
  const blobs = (features: number, classes: number): string =>
    `blobs(samples: ${35 + random.integer(40)}, features: ${features}, classes: ${classes}, testSamples: 4, dataSeed: ${index})`;
  const sampling = `batch: ${pick(0, 2, 8)}, split: ${pick('shared', 'dealt')}`;
  const l1 = `l1: ${pick(0, 0.01, 0.2)}`;
  const penalties = `${l1}, regularization: ${pick(0, 0.05)}`;
  const options = `precision: ${pick('single', 'double')}, loss: ${pick('crossEntropy', 'squares')}, measured: ${pick(0, 33)}`;
  const problems = [
    `leastSquares(gaussianRegression(features: 3, dataSeed: ${index}), ${sampling}, l1: 0.1, intercept: true)`,
    `logisticRegression(${blobs(3, 2)}, ${sampling}, ${penalties})`,
    `softmaxRegression(${blobs(pick(2, 70), 3)}, ${sampling}, ${penalties})`,
    `network([dense(4, 9), activation, dense(9, 3)], data: ${blobs(4, 3)}, ${sampling}, ${options})`,
    `leastSquares(gaussianRegression(features: 5, dataSeed: ${index}), ${sampling}, ${l1}, intercept: ${pick(true, false)})`,
    `network(${DEEP}, data: ${blobs(36, 3)}, batch: 2, ${options})`,
  ];
  return { random, problem: problems[index % problems.length], rate: pick(0.003, 0.02, 0.1) };
}

async function partsOf(problem: string, condition = 'loss <= 0.1') {
  const line = `train ${problem} with proximal(0.1) until ${condition} within 9 steps`;
  const spec = expand(await experimentOf(line, PROXIMAL))[0].spec as TrainSpec;
  return { kind: boundKind(spec.problem, builtinCatalog) as BoundKind<ProblemDescriptor>, until: spec.stop.until! };
}

describe('skipped measurements', () => {
  for (let index = 0; index < cases(48); index++) {
    it(`end random run ${index} at the first crossing of its full trace`, async () => {
      const { random, problem, rate } = randomCase(index);
      const line = `train ${problem} with proximal(${rate}) across workers(2)`;
      const [full] = await recordsOf(`${line} for 120 steps\nmeasure trace(every: 1)`, PROXIMAL);
      const losses = full.trace!.values.loss.map((loss) => loss ?? Number.MAX_VALUE);
      // A target that equals a loss leaves no room for rounding.
      const targets = [...new Set([1, 2, 3, 4].map(() => losses[random.integer(losses.length - 1)]))];
      const rest = `until loss <= target within 120 steps\nmeasure trace(every: 120)\nvary target = [${targets}]`;
      const records = await recordsOf(`${line} ${rest}`, PROXIMAL);
      const expected = targets.map((target) => losses.findIndex((loss) => loss <= target));
      assert.deepEqual(
        records.map(({ metrics }) => metrics.steps),
        expected,
        line,
      );
    });

    it(`have a tight bound below the loss of random problem ${index}, at any scale`, async () => {
      const { random, problem: text } = randomCase(index);
      const { kind } = await partsOf(text);
      const problem = kind.descriptor.build(kind.values, { nWorkers: 1, random });
      const x = new Float64Array(problem.dimension);
      const at = { step: 0, flowTime: 0, rows: x, nRows: 1 };
      const measure = (): number => Number((problem.measure(x, at, new Float64Array(4)) as Metrics).loss);
      const exceeds = lossBoundOf(kind)!;
      for (const scale of [0.3, 1e7, 1e-9, 3]) {
        for (let i = 0; i < x.length; i++) x[i] = scale * (random.uniform() - 0.5);
        if (scale < 1) assert.ok(lossBoundOf(kind)?.(x, 0.999 * measure()), text);
        for (let k = 0; k < 12; k++) {
          assert.ok(!exceeds(x, measure()), text);
          for (let i = 0; i < x.length; i++) x[i] *= 1 + 1e-10 * (random.uniform() - 0.5);
        }
      }
    });
  }

  const TEAM = 'across workers(4, computeTime: 1 s, jitter: 30%) on ring(4, bandwidth: 1 kB/s)';
  const LOGISTIC = 'logisticRegression(blobs(samples: 40, testSamples: 4), batch: 2, regularization: 0.1)';
  const LINES = [
    `${LOGISTIC} with sgd(0.01) ${TEAM} using ring until ZERO suboptimality < 0.01 within 900 s`,
    'leastSquares(gaussianRegression(features: 3), batch: 1) with sgd(9) until ZERO loss <= 1e-9 within 500 steps\nmeasure trace(every: 99)',
    `${LOGISTIC} with localSgd(0.01, period: 7) ${TEAM} using ring until ZERO suboptimality < 0.01 within 90 rounds`,
    `${LOGISTIC} with gossipSgd(0.01) ${TEAM} until ZERO suboptimality < 0.01 within 900 steps`,
    `${LOGISTIC} with sgd(0.01) across workers(4, computeTime: 1 s, barrier: asynchronous) until ZERO loss < 0.001 within 99 s`,
  ];
  for (const line of sample(LINES, 4)) {
    it(`change nothing in the record of ${line}`, async () => {
      const [bounded] = await recordsOf(`train ${line.replace('ZERO', '')}`);
      const [measured] = await recordsOf(`train ${line.replace('ZERO', '0 * steps +')}`);
      assert.deepEqual({ ...bounded, id: '' }, { ...measured, id: '' });
    });
  }

  it('are the steps that the bound excludes', () => {
    const measured: number[] = [];
    const measure = (x: Float64Array): Metrics => {
      measured.push(x[0]);
      return { loss: 100 - x[0] };
    };
    const training = trainingOf({ ...walkOn(() => -1), measure }, gradientMethod(descend));
    const bound = {
      metric: 'loss',
      limit: 10,
      lossExceeds: (x: Float64Array, limit: number) => 99 - x[0] > limit,
    } as const;
    const ofProblem = [{ name: 'loss', unit: '', doc: '', fold: 'last' }] as const;
    train(training, { steps: 99, until: ({ loss }) => Number(loss) <= 10, bound }, { ofProblem, ofMethod: [] });
    assert.deepEqual(measured, [89, 90]);
  });

  it('need an upper limit on the mean loss over the samples', async () => {
    async function limitOf(condition: string, problem = LOGISTIC): Promise<number | undefined> {
      const { kind, until } = await partsOf(problem, condition);
      return targetBoundOf(until, kind)?.limit;
    }
    assert.equal(await limitOf('1 / 4 > loss and accuracy > 0.9'), 0.25);
    for (const condition of ['loss >= 2', 'loss < 0.1 or accuracy > 0.9', 'loss < accuracy'])
      assert.equal(await limitOf(condition), undefined, condition);
    assert.equal(
      await limitOf('loss < 0.1', 'logisticRegression(blobs, split: unequal, objective: workers)'),
      undefined,
    );
  });

  it('are not inherited by a copy of a problem or a layer', async () => {
    const copyOf = <T extends BoundKind>(one: T): T => ({ ...one, descriptor: { ...one.descriptor } });
    assert.equal(lossBoundOf(copyOf((await partsOf(LOGISTIC)).kind)), undefined);
    const { kind } = await partsOf('network([dense(2, 2)], data: blobs)');
    const layers = (kind.values.layers as readonly BoundKind[]).map(copyOf);
    assert.equal(lossBoundOf({ ...kind, values: { ...kind.values, layers } }), undefined);
  });
});
