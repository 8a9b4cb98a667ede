/** The first method after **Tune each method** must be among the leaders of a grid that is four times as fine, with other seeds. */
import assert from 'node:assert/strict';
import type { ExperimentReport } from '../../../runtime/api/report.ts';
import { IS_EXHAUSTIVE } from '../../size.ts';
import { lastReport, tune } from './tuning-harness.ts';

const IRIS = 'softmaxRegression(iris, batch: 4)';
const SORTED = 'softmaxRegression(iris, batch: 4, split: sorted)';
const LINEAR = 'leastSquares(gaussianRegression(condition: 10, noise: 0.3), batch: 4)';
const NETWORK = 'twoLayerNetwork(iris, hidden: 4, batch: 4)';
const BOWL = 'quadratic(dimension: 8, condition: 300)';
const SLOW = 'across workers(3, computeTime: 20 ms, gradient: 10 MB) on ring(3, bandwidth: 1 Gbps) using ring';
const OWN = 'optimizer own(size: positive) { x = x - size * gradient / (1 + norm(gradient)) }';

/** The problem, the rest of the `train` line, and the methods with `#` for their rate. */
const COMPARISONS = [
  [BOWL, 'for 40 steps', 'sgd(#), nesterov(#), adagrad(#)'],
  [IRIS, `${SLOW} for 32 steps`, 'sgd(#), localSgd(#, period: 4)'],
  [SORTED, `${SLOW} for 40 steps`, 'adam(#), localSgd(#, period: 5), scaffold(#, period: 5)'],
  [LINEAR, `${SLOW} for 40 steps`, 'sgd(#), ef21(sgd(#), topK(25%))'],
  [LINEAR, `${SLOW} for 40 steps`, 'momentum(#), signSgd(#), gossipSgd(#)'],
  [NETWORK, `${SLOW} for 40 steps`, 'adamw(#), diloco(adamw(#), nesterov(0.7), period: 5)'],
  [IRIS, 'for 50 steps', 'sgd(#), lion(#), rmsProp(#)'],
  [IRIS, 'for 2 epochs', 'adagrad(#), nesterov(#)'],
  [IRIS, 'for 60 steps', 'own(#), adam(#)'],
  [IRIS, 'until loss <= 0.4 within 80 steps', 'sgd(#), adam(#), lion(#)'],
  [IRIS, `${SLOW} for 3 s`, 'momentum(#), localSgd(#, period: 6)'],
  [SORTED, 'across workers(3) for 40 steps', 'localSgd(#, period: 10), scaffold(#, period: 10)'],
  [SORTED, `${SLOW} until loss <= 0.5 within 60 steps`, 'sgd(#), localSgd(#, period: 3)'],
  [LINEAR, 'for 60 steps', 'sgd(#), adam(#), adagrad(#)'],
  [LINEAR, 'for 60 steps', 'clipped(momentum(#), 0.5), rmsProp(#)'],
  [LINEAR, 'for 80 steps', 'adam(#, schedule: cosine), scheduleFree(#), own(#)'],
  [NETWORK, 'for 50 steps', 'momentum(#), adamw(#), sgd(#)'],
  [NETWORK, 'for 50 steps', 'muon(#), rmsProp(#)'],
  [BOWL, 'until loss <= 0.001 within 200 steps', 'momentum(#, 0.8), adam(#)'],
  [BOWL, 'for 70 steps', 'own(#), lion(#), momentum(#, 0.5)'],
] as const;

const rankingOf = ({ comparison }: ExperimentReport) => comparison!.criteria[0].conditions[0];

describe('the winner after Tune each method', () => {
  it('leads a fine grid in 85 % of the comparisons', async () => {
    const comparisons = IS_EXHAUSTIVE ? COMPARISONS : COMPARISONS.slice(0, 1);
    const wrong: string[] = [];
    for (const [problem, rest, methods] of comparisons) {
      const textWith = (rate: string, lines = ''): string =>
        `${OWN}\nexperiment e {\n train ${problem} with m ${rest}\n vary m = [${methods.replaceAll('#', rate)}]\n${lines}}`;
      const { edited, experiment, note } = await tune(textWith('0.02'));
      assert.ok(experiment, `${methods}: ${note}`);
      const [first] = rankingOf(await lastReport(edited)).ranking;
      const fine = textWith('lr', 'vary lr = 0.0001 .. 100 in 49 log\n repeat 8\n seed 100\n');
      const { ranking, nLeaders } = rankingOf(await lastReport(fine));
      if (!ranking.slice(0, nLeaders).some(({ axes }) => axes.m === first.axes.m)) wrong.push(methods);
    }
    assert.ok(wrong.length <= 0.15 * comparisons.length, wrong.join('\n'));
  });
});
