/** Workers with unequal data, and the metrics of their own models. */
import assert from 'node:assert/strict';
import { createAnalyzer } from '../../../language/analyze.ts';
import type { Dataset } from '../../../runtime/api/oracles.ts';
import type { ExperimentReport } from '../../../runtime/api/report.ts';
import { createStream } from '../../../runtime/base/random/random-stream.ts';
import { runExperiment } from '../../../runtime/operations/run-experiment.ts';
import { builtinCatalog } from '../../../runtime/plugins/catalog.ts';
import { createReport } from '../../../runtime/report/create-report.ts';
import { partitionOf, type Split } from '../../../runtime/training/methods/data/partition.ts';
import { assertNear, trainEach } from '../bodies/methods/run-file.ts';

/** Ann's labels are twice the feature, Bob's are its negative. Ann has four rows, Bob two. */
const CLIENTS = 'User;a;target\nann;1;2.0\nbob;1;-1.0\nann;2;4.0\nann;0.25;0.5\nbob;2;-2.0\nann;3;6.0\n';
const DATA = 'fromCsv("./clients.csv", client: "user", standardized: false, judged: 0)';

const analyze = (text: string) =>
  createAnalyzer(
    builtinCatalog,
    async () => CLIENTS,
    async () => new TextEncoder().encode(CLIENTS),
  )(text, 'file:///a.syncline');

async function report(text: string): Promise<ExperimentReport> {
  const { planned, issues } = await analyze(text);
  assert.ok(planned, issues.map(({ message }) => message).join('\n'));
  const [experiment] = planned.plan.experiments;
  const found = createReport(experiment, [...runExperiment(experiment, builtinCatalog)]);
  assert.deepEqual(found.failures, []);
  return found;
}

const ALONE = 'optimizer alone(lr: positive) { x = x - lr * gradientAt(x) }';
const WRITTEN = `problem linear(data: dataset) {
  state w = zeros(1)
  loss = mean((features(data, batch: 4) @ w - labels(data, batch: 4)) ^ 2) / 2
}`;

describe('metrics of the own models of workers', () => {
  it('Ditto has the value that NumPy gives, and its sentence and chart report it', async () => {
    const { rows, answer, charts } = await report(`
      optimizer personal(lr: positive, pull: real, period: count) {
        state w      = x
        state common = x
        w = w - lr * gradientAt(w)
        x = x - lr * (gradientAt(x) + pull * (x - common))
        if (step + 1) mod period == 0 {
          common = average(w)
          w      = common
        }
      }
      problem bowls {
        state x = zeros(8)
        let centre    = vector([sin(1 + 3 * worker + j) for j in 0 ..< 8])
        let curvature = vector([1 + 0.5 * cos(worker * j + 2) for j in 0 ..< 8])
        loss = sum(curvature * (x - centre) ^ 2) / 2
      }
      experiment own { train bowls with personal(0.1, 0.1, 5) across workers(8) for 20 steps }`);
    assertNear(Number(rows[0].ownLoss), 0.08607579, 'ownLoss', 1e-8);
    assert.ok(Number(rows[0].worstOwnLoss) > Number(rows[0].ownLoss));
    assert.match(answer?.text ?? '', /The ownLoss falls from 1\.96 to 0\.0861 over 20 steps/);
    assert.match(charts[0].title, /^ownLoss/);
  });

  it('equal the usual metrics for one model on equal parts, and are only recorded if they are read', async () => {
    for (const problem of [
      'softmaxRegression(iris, split: sorted)',
      'network([dense(4, 3)], data: iris, split: dealt)',
    ]) {
      const line = `train ${problem} with sgd(0.1) across workers(4) for 10 steps`;
      const [row] = (await report(`experiment e { ${line}\n expect ownLoss > 0 }`)).rows;
      assertNear(Number(row.ownLoss), Number(row.loss), problem, 1e-6);
      assertNear(Number(row.ownAccuracy), Number(row.accuracy), problem);
      assertNear(Number(row.ownTestAccuracy), Number(row.testAccuracy), problem);
      assert.ok(Number(row.worstOwnAccuracy) < Number(row.ownAccuracy));
      assert.ok(!('ownLoss' in (await report(`experiment e { ${line} }`)).rows[0]));
    }
  });

  it('a run that ends at a time limit keeps the own models', async () => {
    const { rows } = await report(`${ALONE}
      experiment e {
        train softmaxRegression(iris, split: sorted) with alone(0.5) across workers(3, computeTime: 1 s) until wallClock >= 1 h within 20 steps
      }`);
    assert.equal(rows[0].worstOwnTestAccuracy, 1);
    assert.ok(Number(rows[0].consensusError) > 1);
  });

  const aloneUntil = async (split: string) => {
    const { rows } = await report(`${ALONE}
      experiment e {
        train softmaxRegression(iris, split: ${split}) with alone(0.5) across workers(3, computeTime: 1 s, gradient: 1 GB)
          on switched(3, bandwidth: 1 GB/s) using ring until loss <= 0.6 within 50 steps
      }`);
    return rows[0];
  };

  it('workers that never communicate reach a loss with their own models, and send nothing', async () => {
    const { steps, wallClock, bytesSent } = await aloneUntil('blocks');
    assert.ok(Number(steps) < 50);
    assert.equal(wallClock, steps);
    assert.equal(bytesSent, 0);
  });

  it('workers that never communicate get a note without a network', async () => {
    const method = `optimizer mine(period: count, size: count) {
      x = x - 0.1 * gradientAt(x)
      if (step + 1) mod period == 0 { x = average(x, among: size) }
    }`;
    const rules = ['alone(0.1)', 'mine(9, 4)', 'mine(2, 1)', 'mine(2, 2)', 'sgd(0.1)', 'localSgd(0.1, period: 2)'];
    const runs = await trainEach(
      `${ALONE}\n${method}`,
      'train quadratic([1]) with rule across workers(4) for 5 steps',
      rules,
    );
    const noted = rules.filter((_, k) => runs[k].notes.some((note) => note.includes('never communicated')));
    assert.deepEqual(noted, rules.slice(0, 3));
  });

  it('workers that never communicate do not reach a loss that only the mean of their models has', async () => {
    const { loss, steps, wallClock, elapsedTime, bytesSent, consensusError } = await aloneUntil('sorted');
    assert.ok(Number(loss) < 0.6 && Number(consensusError) > 1);
    assert.deepEqual([steps, wallClock, elapsedTime, bytesSent], [50, null, 50, 0]);
  });
});

describe('splits with unequal workers', () => {
  const labels = Float64Array.from({ length: 3000 }, (_, i) => i % 3);
  const data: Dataset = { nSamples: 3000, nFeatures: 0, nClasses: 3, features: new Float64Array(0), labels };
  function listsOf(split: Split, concentration: number, nWorkers: number): number[][] {
    const { count, at } = partitionOf(data, split, concentration, { nWorkers, random: createStream(1, 0, 'data') });
    return Array.from({ length: nWorkers }, (_, worker) =>
      Array.from({ length: count(worker) }, (_, k) => at(worker, k)),
    );
  }

  it('give every sample to one worker, and every worker a sample', () => {
    for (const split of ['unequal', 'byClass'] as const) {
      const lists = listsOf(split, 0.01, 50);
      assert.deepEqual(
        lists.flat().sort((a, b) => a - b),
        [...labels.keys()],
      );
      assert.ok(lists.every((list) => list.length > 0));
    }
  });

  it('sizes have the variation of their Dirichlet distribution', () => {
    for (const [split, concentration, expected] of [
      ['unequal', 1, 1],
      ['unequal', 4, 0.5],
      ['byClass', 1, Math.sqrt(1 / 3)],
    ] as const) {
      const sizes = listsOf(split, concentration, 150).map((list) => list.length / 20);
      const variation = Math.sqrt(sizes.reduce((sum, size) => sum + (size - 1) ** 2, 0) / 150);
      assertNear(variation / expected, 1, `${split} ${concentration}`, 0.2);
    }
  });

  it('`byClient` follows a column, for built-in and written problems', async () => {
    const { rows } = await report(`${ALONE}\n${WRITTEN}
      experiment e {
        train task with alone(0.1) across workers(2) for 300 steps
        vary task = [leastSquares(${DATA}, split: byClient), linear(${DATA}, split: byClient)]
      }`);
    for (const row of rows) {
      assert.ok(Number(row.worstOwnLoss) < 1e-12);
      // The workers end at the weights 2 and -1.
      assertNear(Number(row.consensusError), 2 * 1.5 ** 2, 'the spread', 1e-6);
    }
  });

  it('an average weighted by `localSamples` is the gradient of all samples', async () => {
    const { rows } = await report(`${WRITTEN}
      optimizer weighted {
        require localSamples == (if worker == 0 then 4 else 2) "the rows of each client"
        x = x - 0.1 * average(gradientAt(x), weight: localSamples)
      }
      experiment e {
        train task with weighted across workers(2) for 100 steps
        vary task = [leastSquares(${DATA}, split: byClient), linear(${DATA}, split: byClient)]
      }`);
    assert.ok(Number(rows[0].distance) < 1e-9);
  });

  it('say what `byClient` lacks', async () => {
    const messageOf = async (problem: string, n: number) =>
      (await analyze(`experiment e { train ${problem} with sgd(0.01) across workers(${n}) for 1 steps }`)).issues[0]
        .message;
    assert.match(await messageOf('softmaxRegression(iris, split: byClient)', 2), /needs the client of each sample/);
    assert.match(
      await messageOf(`leastSquares(${DATA}, split: byClient)`, 3),
      /a client for each of the 3 workers, found 2/,
    );
    assert.match(await messageOf(`leastSquares(${DATA.replace('"user"', '"who"')})`, 2), /no column `who`/);
  });
});
