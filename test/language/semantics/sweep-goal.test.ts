/** `minimize` and `maximize` without `search` set the criterion of a sweep, and change none of its runs. */
import assert from 'node:assert/strict';
import { expressionsOf } from '../../../driver/expressions-of.ts';
import { hasSamePoints } from '../../../runtime/report/results/same-points.ts';
import { reportOf, runOf } from '../../runtime/report/report-of.ts';
import { expectIssues } from '../marks.ts';

const TRAIN = 'train quadratic([1]) with sgd(lr) for 3 steps';
const RATES = 'vary lr = [0.1, 0.5]';

describe('the goal of a sweep', () => {
  it('is the only one, and has points to rank and the right direction', () =>
    expectIssues(`
      experiment e {
        ${TRAIN}
        ${RATES}
        minimize loss
        minimize gradientNorm
        ^^^^^^^^^^^^^^^^^^^^^ search/nothing one goal
      }
      experiment f {
        train quadratic([1]) with sgd(0.1) for 3 steps
        minimize loss
        ^^^^^^^^^^^^^ search/nothing values to choose from
      }
      experiment g {
        ${TRAIN}
        ${RATES}
        maximize loss
        ^^^^^^^^ warning search/direction
      }
    `));

  it('can be added to finished runs', async () => {
    const plain = await runOf(TRAIN, RATES);
    const ranked = await runOf(TRAIN, RATES, 'minimize loss / loss[lr: 0.5]');
    const idsOf = ({ records }: typeof plain) => records.flatMap((run) => (run.type === 'summary' ? run.id : []));
    assert.ok(hasSamePoints(plain.experiment, ranked.experiment));
    assert.deepEqual(idsOf(ranked), idsOf(plain));
    assert.deepEqual(expressionsOf(ranked.experiment), [ranked.experiment.goal?.expr]);
  });

  it('is optimistic if it selects a hyperparameter on the test data', async () => {
    const warns = async (...lines: readonly string[]): Promise<boolean | undefined> =>
      (await reportOf(...lines)).answer?.sentences?.some(({ code }) => code === 'search/test-selection');
    const decays = ['train softmaxRegression(iris, regularization: c) with sgd(0.1) for 3 steps', 'vary c = [0, 1]'];
    const methods = ['train softmaxRegression(iris) with m for 3 steps', 'vary m = [sgd(0.1), adam(0.1)]'];
    assert.equal(await warns(...decays, 'maximize testAccuracy'), true);
    assert.equal(await warns(...decays, 'maximize accuracy'), false);
    assert.equal(await warns(...methods, 'maximize testAccuracy'), false);
  });
});
