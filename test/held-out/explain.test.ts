/** Explain follows the question, and neither it nor Apply does hidden harm. */
import assert from 'node:assert/strict';
import { offerChanges } from '../../driver/changes/offer-changes.ts';
import type { TrainSpec } from '../../runtime/api/run.ts';
import type { RerunPlan, TrainingExplanation } from '../../runtime/api/training-explanation.ts';
import { explainTraining } from '../../runtime/operations/explain/training/explain-training.ts';
import { planReruns } from '../../runtime/operations/explain/training/plan-reruns.ts';
import { specAt } from '../../runtime/operations/point-answer.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { trainingLimitations, trainingText } from '../../runtime/report/explanation/training/training-text.ts';
import { sweepHere } from '../runtime/operations/explain/sweep-here.ts';
import { analyzerOf, assertClose, planned, run, textOf } from './project.ts';

async function planOf(training: string): Promise<RerunPlan> {
  const experiment = await planned(training);
  return planReruns(builtinCatalog, experiment, specAt(experiment, {}) as TrainSpec);
}

async function explained(training: string): Promise<TrainingExplanation> {
  const found = await explainTraining(await planned(training), await planOf(training), {
    run: sweepHere(builtinCatalog),
  });
  assert.ok(!('problem' in found));
  return found;
}

const wide = (lr: unknown): string =>
  `leastSquares(gaussianRegression(samples: 40, features: 36, noise: 1)) with sgd(${lr}) for 1000 steps`;

describe('the explanation of a training with test samples', () => {
  it('names a change that overfits, and does not lead with it', async () => {
    const found = await explained(wide(0.02));
    const harmful = found.changes.find(({ list, testHarm }) => list && testHarm);
    assert.ok(harmful?.testHarm && 'value' in harmful.edits[0]);
    assert.ok(!found.leadingList || !found.changes[0].testHarm);
    const { runs } = run(await planned(`${wide('lr')}\nvary lr = [0.02, ${harmful.edits[0].value}]`));
    assertClose(
      [harmful.testHarm.from, harmful.testHarm.to],
      runs.map(({ metrics }) => metrics.testLoss),
    );
    assert.match(trainingText(found), /raises the test loss/);
    assert.match(trainingLimitations(found).join(), /test samples took part/);
  });

  it('does not lead with a large relative harm to a model that is far better than a constant', async () => {
    const shorter = (lr: unknown): string => wide(lr).replace('1000 steps', '500 steps');
    const [{ edits, list }] = (await explained(shorter(0.02))).changes;
    assert.ok(list && 'value' in edits[0]);
    const { runs } = run(await planned(`${shorter('lr')}\nvary lr = [0.02, ${edits[0].value}]`));
    const [before, after] = runs.map(({ metrics }) => Number(metrics.testLoss));
    assert.ok(after < 1.5 * before, `from ${before} to ${after}`);
  });

  it('lowers the test loss if a chart asks for it', async () => {
    const { metric, loss, changes, leadingList } = await explained(`${wide(0.3)}\nchart line(x: step, y: testLoss)`);
    assert.deepEqual([metric, leadingList], ['testLoss', 'learning']);
    assert.ok(Number(changes[0].loss) < Number(loss) / 2);
  });

  it('takes its metric, direction and target from the question', async () => {
    for (const [rest, ...expected] of [
      ['for 9 steps', 'loss', 'lower', false],
      ['for 9 steps\nchart line(x: step, y: testAccuracy)', 'testAccuracy', 'higher', false],
      ['for 9 steps\nchart line(x: step, y: flowTime)', 'loss', 'lower', false],
      ['until loss < 0.5\nchart line(x: step, y: testLoss)', 'loss', 'lower', true],
      ['for n steps\nsearch n = [5, 9]\nmaximize accuracy', 'accuracy', 'higher', false],
    ] as const) {
      const { metric, better, hasTarget } = await planOf(`softmaxRegression(iris) with sgd(0.1) ${rest}`);
      assert.deepEqual([metric, better, hasTarget], expected, rest);
    }
  });

  it('leaves the pretraining alone', async () => {
    const { changes } = await planOf(
      'pretrained(softmaxRegression(iris, batch: 4), sgd(0.1), 5, before: softmaxRegression(iris, batch: 2)) with sgd(0.1) for 9 steps',
    );
    assert.deepEqual(
      [...new Set(changes.map(({ edits }) => edits[0].path.join('.')))],
      ['problem.problem.batch', 'optimizer.lr'],
    );
  });

  it('offers Apply only for changes that keep the task', async () => {
    const training = `softmaxRegression(iris) with sgd(0.1) across workers(4, corrupted: 25%, attack: signFlip, stragglers: 1, compressor: topK(50%), computeTime: 1 ms)
      on switched(4, bandwidth: 1 Gbps, latency: 1 ms) using ring for 9 steps`;
    const { changes, trainingId } = await planOf(training);
    const offers = await offerChanges(
      {
        uri: 'memory:/e.syncline',
        text: textOf(training),
        experiment: 'e',
        axes: {},
        trainingId,
        ownSeeds: { seed: 0, repeat: 1 },
        changes,
      },
      { catalog: builtinCatalog, analyze: analyzerOf({}) },
    );
    const refused = changes.filter((_, i) => offers[i].action === 'none').map(({ edits }) => edits[0].path.at(-1));
    assert.deepEqual(refused, ['corrupted', 'stragglers', 'latency']);
  });
});
