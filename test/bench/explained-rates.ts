/**
 * How often an explanation lists a nearly tuned learning rate, and how often a listed change fails on fresh seeds. It
 * tunes 16 random trainings on a grid, and explains each at six rates. `SYNCLINE_SEED` draws other trainings.
 */

import { createAnalyzer } from '../../language/analyze.ts';
import type { Experiment } from '../../runtime/api/plan.ts';
import type { TrainSpec } from '../../runtime/api/run.ts';
import { type ChangeList, MAX_RERUNS, type ValueEdit } from '../../runtime/api/training-explanation.ts';
import { sampleMean } from '../../runtime/base/numbers/sample-mean.ts';
import { expand } from '../../runtime/operations/expand.ts';
import { explainTraining } from '../../runtime/operations/explain/training/explain-training.ts';
import { planReruns } from '../../runtime/operations/explain/training/plan-reruns.ts';
import { rerunExperiment } from '../../runtime/operations/explain/training/rerun-experiment.ts';
import { runExperiment } from '../../runtime/operations/run-experiment.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { sweepHere } from '../runtime/operations/explain/sweep-here.ts';
import { report } from './rows.ts';

const N_TRAININGS = 16;
/** The given rate, relative to the tuned one. */
const FACTORS = [1e-3, 1 / 30, 1 / 5, 1, 30, 1e3];
/** Explanations use the seeds 0 to 7. */
const TUNING_SEEDS = { seed: 100, repeat: 4 };
const FRESH_SEEDS = { seed: 200, repeat: 8 };
const TEAM =
  'across workers(4, computeTime: 10 ms, gradient: 10 MB, stragglers: 1, slowdown: 3) on switched(4, bandwidth: 1 Gbps) using ring';
const METHODS = [
  'sgd(LR)',
  'momentum(LR)',
  'adam(LR)',
  'adagrad(LR)',
  'rmsProp(LR)',
  'lion(LR)',
  'mine(LR)',
  `localSgd(LR, period: 4) ${TEAM}`,
  `adam(LR) ${TEAM}`,
];
const WRITTEN = `optimizer mine(lr: positive, keep: fraction = 0.9) {
  state m = 0
  m = keep * m + (1 - keep) * gradient
  x = x - lr * m
}`;

interface Training {
  readonly experiment: Experiment;
  readonly spec: TrainSpec;
  readonly target?: number;
}

const analyze = createAnalyzer(builtinCatalog);
const rounded = (value: number): number => Number(value.toPrecision(2));
const atRate = (value: number): ValueEdit[] => [{ path: ['optimizer', 'lr'], value }];
const GRID = Array.from({ length: 29 }, (_, index) => rounded(10 ** (index / 4 - 4)));

let state = Number(process.env.SYNCLINE_SEED) || 20270102;
function random(): number {
  state = (state * 48271) % 2147483647;
  return state / 2147483647;
}
const pick = <Item>(...items: Item[]): Item => items[Math.floor(random() * items.length)];

const PROBLEMS: readonly (() => string)[] = [
  () => `quadratic(dimension: ${pick(8, 20)}, condition: ${pick(30, 300)}, noise: ${pick(0.003, 0.05)})`,
  () => `softmaxRegression(iris, batch: ${pick(4, 16)})`,
  () => `leastSquares(gaussianRegression(features: ${pick(5, 12)}, condition: ${pick(10, 100)}, noise: 0.1), batch: 8)`,
  () =>
    `logisticRegression(blobs(samples: 100, features: ${pick(4, 8)}, separation: ${pick(0.5, 1)}), batch: 8, regularization: 0.001)`,
  () => `twoLayerNetwork(gaussianRegression(samples: 40), hidden: 6, activation: ${pick('tanh', 'relu')}, batch: 8)`,
  () => `deepNetwork(6, data: iris, activation: ${pick('tanh', 'relu')}, batch: 8)`,
  () => 'softmaxRegression(digits, batch: 8)',
];

async function load(line: string, rate: number, target?: number): Promise<Training> {
  const text = `${WRITTEN}\nexperiment e {\ntrain ${line.replace('LR', String(rate))}\n}`;
  const { planned, issues } = await analyze(text, 'memory:/e.syncline');
  if (!planned) throw new Error(`${line}: ${JSON.stringify(issues)}`);
  const [experiment] = planned.plan.experiments;
  return { experiment, spec: expand(experiment)[0].spec as TrainSpec, target };
}

/** For `learning`, the final loss or the steps to the target. A miss costs more than the limit of steps. */
function meanCosts(
  { experiment, spec, target }: Training,
  edits: readonly ValueEdit[],
  seeds = FRESH_SEEDS,
): Record<ChangeList, number> {
  const records = [...runExperiment(rerunExperiment(experiment, spec, [{ edits }], seeds), builtinCatalog)];
  const runs = records.filter((record) => record.type === 'summary').map(({ metrics }) => metrics);
  const costs = runs.map((metrics) => {
    const loss = metrics.diverged ? Infinity : (metrics.loss ?? Infinity);
    return target ? Number(metrics.steps) * (loss <= target ? 1 : 1 + loss / target) : loss;
  });
  return {
    learning: costs.includes(Infinity) ? Infinity : sampleMean(costs),
    faster: sampleMean(runs.map(({ elapsedTime }) => Number(elapsedTime))),
  };
}

const tune = (training: Training, grid: readonly number[]): { readonly rate: number; readonly cost: number } =>
  grid
    .map((rate) => ({ rate, cost: meanCosts(training, atRate(rate), TUNING_SEEDS).learning }))
    .reduce((a, b) => (b.cost < a.cost ? b : a));

/** A rate is near if it matches the tuned rate at half the steps, or comes within 5 % of its loss. */
async function draw(index: number): Promise<{ line: string; rate: number; target?: number; nearCost: number }> {
  const problem = PROBLEMS[index % PROBLEMS.length]();
  const head = `${problem} with ${METHODS[index % METHODS.length]}`;
  const steps = pick(60, 100, 160);
  const tuned = tune(await load(`${head} for ${steps} steps`, 0.01), GRID);
  const halfway = meanCosts(await load(`${head} for ${steps / 2} steps`, tuned.rate), []).learning;
  const hasTarget = index % 3 === 2 && !problem.includes('digits');
  const target = hasTarget ? Number(Math.max(halfway, 1.1 * tuned.cost).toPrecision(3)) : undefined;
  const line = `${head} ${target ? `until loss <= ${target} within ${2 * steps}` : `for ${steps}`} steps`;
  const training = await load(line, tuned.rate, target);
  const { rate } = target
    ? tune(
        training,
        GRID.filter((value) => value > tuned.rate / 11 && value < tuned.rate * 11),
      )
    : tuned;
  const best = meanCosts(training, atRate(rate)).learning;
  return { line, rate, target, nearCost: target ? 2 * best : Math.max(halfway, 1.05 * best) };
}

async function measure(): Promise<void> {
  const missed: boolean[] = [];
  const failed: boolean[] = [];
  const nRuns: number[] = [];
  for (let index = 0; index < N_TRAININGS; index++) {
    const { line, rate, target, nearCost } = await draw(index);
    for (const factor of FACTORS) {
      // Exact factors would put the tuned rate among the rates that the search tries.
      const given = factor === 1 ? rate : rounded(rate * factor * 10 ** (random() / 2 - 0.25));
      const training = await load(line, given, target);
      const plan = planReruns(builtinCatalog, training.experiment, training.spec);
      const found = await explainTraining(training.experiment, plan, { run: sweepHere(builtinCatalog) });
      if ('problem' in found) throw new Error(found.problem);
      const unchanged = meanCosts(training, []);
      const listed = found.changes.flatMap(({ list, edits, settings }) =>
        list ? [{ list, settings, cost: meanCosts(training, edits as readonly ValueEdit[])[list] }] : [],
      );
      failed.push(...listed.map(({ list, cost }) => !(cost < unchanged[list])));
      const listedRate = listed.find(
        ({ list, settings }) => list === 'learning' && String(settings) === 'optimizer.lr',
      );
      if (factor !== 1) missed.push(!listedRate || listedRate.cost > nearCost);
      nRuns.push(found.nRuns);
    }
  }
  reportShare('far-off rates without a nearly tuned one', missed, 15);
  reportShare('listed changes that fail on fresh seeds', failed, 3);
  report('runs per explanation', sampleMean(nRuns), 'times', { limit: MAX_RERUNS });
}

function reportShare(name: string, cases: readonly boolean[], limit: number): void {
  const { length } = cases.filter(Boolean);
  report(name, (100 * length) / cases.length, '%', { limit, remark: `${length} of ${cases.length}` });
}

void measure();
