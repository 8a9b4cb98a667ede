/** Validation splits, data on honest workers, wrapped aggregators and unequal quadratics. */
import assert from 'node:assert/strict';
import { assertNear, assertSameWeights, issuesOfTraining, trainEach } from '../bodies/methods/run-file.ts';
import { reportOf } from '../report/report-of.ts';

describe('a validation split', () => {
  it('divides the training samples, and its loss has no penalty', async () => {
    const declarations = `optimizer fixedPoint { x = 0 * gradient + 0.5 }
      problem logistic(data: dataset) {
        state w = zeros(featureCount(data))
        loss = mean(log(1 + exp((1 - 2 * labels(data)) * (features(data) @ w + 0.5))))
      }`;
    const data = 'prepared(blobs(samples: 40), validation: 25%)';
    const [whole, split, ...others] = await trainEach(
      declarations,
      'train rule with fixedPoint for 1 steps\nlet read = validationLoss',
      [
        'logisticRegression(blobs(samples: 40))',
        `logisticRegression(${data})`,
        `logisticRegression(prepared(${data}), regularization: 1, l1: 1)`,
        `logistic(${data})`,
      ],
    );
    const { loss, validationLoss } = split.metrics;
    assert.notEqual(loss, validationLoss);
    assertNear(0.75 * Number(loss) + 0.25 * Number(validationLoss), whole.metrics.loss, 'loss');
    for (const { metrics } of others) assertNear(metrics.validationLoss, validationLoss, 'validationLoss');
    assert.equal(whole.metrics.validationLoss, null);
    assert.match(String(whole.notes), /no validation samples/);
  });

  it('is stratified, and missed before the run', async () => {
    const line = (data: string) =>
      `train softmaxRegression(${data}) with rule for 1 steps\nexpect validationAccuracy > 0`;
    const [{ metrics }] = await trainEach(
      'optimizer idle { x = 0 * gradient }',
      line('prepared(iris, validation: 20%)'),
      ['idle'],
    );
    assertNear(metrics.validationAccuracy, 1 / 3, 'accuracy');
    assert.match(String(await issuesOfTraining('optimizer rule = sgd(1)', line('iris'))), /needs validation samples/);
  });

  it('is advised by a search that selects on test data', async () => {
    for (const goal of ['testAccuracy', 'score', 'max(testAccuracy, over: step)', 'validationAccuracy']) {
      const { answer } = await reportOf(
        'train softmaxRegression(prepared(iris, validation: 20%)) with sgd(lr) for 2 steps',
        'let score = 100 * testAccuracy',
        'search lr = [0.1, 1]',
        `maximize ${goal}`,
      );
      assert.equal(answer?.text.includes('optimistic'), goal !== 'validationAccuracy', goal);
    }
  });
});

describe('`dataOwners: honest`', () => {
  it('makes a perfect defense equal to a run without attackers', async () => {
    const declarations = `aggregator oracle { result = mean([ofWorker(all, j) for j in 2 ..< workers]) }
      problem fit(data: dataset) {
        state w = zeros(featureCount(data))
        loss = mean((features(data, 0) @ w - labels(data, 0)) ^ 2) / 2
      }`;
    const attacked = 'workers(6, corrupted: 1 / 3, attack: innerProduct, aggregator: oracle';
    for (const problem of [
      'softmaxRegression(iris, split: byClass, regularization: 0.1, objective: workers)',
      'fit(iris, split: unequal, objective: workers)',
      'quadratic(minimumSpread: 1)',
    ]) {
      const line = `train ${problem} with sgd(0.1) across rule for 5 steps\nlet read = suboptimality + epochs`;
      const [clean, honest, all] = await trainEach(declarations, line, [
        'workers(4)',
        `${attacked}, dataOwners: honest)`,
        `${attacked})`,
      ]);
      assertSameWeights(honest, clean);
      for (const name of ['loss', 'suboptimality', 'epochs'])
        assertNear(honest.metrics[name], clean.metrics[name], name);
      assert.deepEqual(
        [honest, all].map(({ notes }) => String(notes).includes('honest workers lack')),
        [false, true],
      );
    }
  });
});

describe('`nearestNeighborMixing`, `bucketing` and `mimic`', () => {
  it('equal calculations by hand on 0, 1, 4, 9 and 16', async () => {
    const expected = {
      'aggregator: nearestNeighborMixing(median, 1)': 14 / 4,
      'aggregator: nearestNeighborMixing(mean, 2)': (3 * 5 + 2 * 29) / 15,
      'aggregator: bucketing(median, 1)': 4,
      'aggregator: bucketing(median, 7)': 6,
      'corrupted: 40%, attack: mimic(1)': (3 * 9 + 4 + 16) / 5,
    };
    const runs = await trainEach(
      'optimizer squares { x = average(0 * x + worker ^ 2) }',
      'train quadratic([1]) with squares across rule for 1 steps',
      Object.keys(expected).map((setting) => `workers(5, ${setting})`),
    );
    for (const [k, [setting, value]] of Object.entries(expected).entries())
      assertNear(runs[k].rows[0][0], value, setting);
  });
});

describe('a `quadratic` with unequal workers', () => {
  it('has the same mean gradient, but biases local steps', async () => {
    const problems = ['quadratic([1, 4])', 'quadratic([1, 4], minimumSpread: 1, curvatureSpread: 80%)'];
    const [equal, unequal] = await trainEach('', 'train rule with sgd(0.1) across workers(5) for 5 steps', problems);
    assertSameWeights(unequal, equal);
    const local = await trainEach('', 'train rule with localSgd(0.1) across workers(5) for 400 steps', problems);
    assert.deepEqual(
      local.map(({ metrics }) => [Number(metrics.loss) < 1e-8, metrics.stepBound]),
      [
        [true, 0.5],
        [false, null],
      ],
    );
  });
});
