/**
 * Features together with an ordinary second ingredient: several workers, dropped rows, another unit or equal trials. Random
 * cases rarely supply one. Each answer follows from the data by arithmetic, or from the same question without the ingredient.
 */
import assert from 'node:assert/strict';
import { parquetWriteBuffer } from 'hyparquet-writer';
import { createAnalyzer } from '../../language/analyze.ts';
import type { Experiment } from '../../runtime/api/plan.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { lastReport } from '../driver/changes/tuning-harness.ts';
import { assertClose, planned, run, tableOf } from './project.ts';

async function plannedWith(text: string, file: Uint8Array): Promise<Experiment> {
  const analyze = createAnalyzer(
    builtinCatalog,
    async () => new TextDecoder().decode(file),
    async () => file,
  );
  const { planned: found, issues } = await analyze(`experiment e {\n${text}\n}`, 'file:///e.syncline');
  return found?.plan.experiments[0] ?? assert.fail(JSON.stringify(issues));
}

describe('a table in which half of the rows lack a label', () => {
  // The labelled rows have the areas 1 and 3 in both towns, and the price 10 area + 100 in Oslo.
  const labelled = ['1,Bern,10', '3,Bern,30', '1,Oslo,110', '3,Oslo,130'];
  const files = { 't.csv': ['area,town,price', ...labelled.flatMap((row) => [row, '50,Oslo,'])].join('\n') };
  const fit = (more: string): string =>
    `leastSquares(fromCsv("./t.csv", ${more}), intercept: true, batch: 0) with sgd(0.4) for 200 steps`;

  it('predicts an unknown word and a missing number by the means of the labelled rows', async () => {
    const experiment = await planned(fit('judged: 0'), files);
    assertClose(tableOf(experiment, 'predictions', 'area,town\n1,Rome\n,Bern').prediction, [60, 20]);
  });

  it('scores the constant prediction on the labelled rows of a test table', async () => {
    const withTest = { ...files, 'test.csv': 'area,town,price\n1,Bern,10\n7,Oslo,\n2,Oslo,120' };
    const [{ constant }] = run(await planned(fit('test: "./test.csv"'), withTest)).runs;
    // The mean price of the training rows is 70.
    assertClose([constant?.nSamples, constant?.testLoss], [2, (60 ** 2 + 50 ** 2) / 4]);
  });
});

describe('times of day in a Parquet file', () => {
  const SECONDS = [3600, 7200, 45_000, 86_399];

  for (const [unit, perSecond] of [
    ['MILLIS', 1e3],
    ['MICROS', 1e6],
    ['NANOS', 1e9],
  ] as const) {
    it(`are read in seconds from ${unit}`, async () => {
      const isShort = unit === 'MILLIS';
      const counts = SECONDS.map((seconds) => seconds * perSecond);
      const file = parquetWriteBuffer({
        columnData: [
          { name: 'x', data: [1, 2, 3, 4] },
          { name: 'time', data: isShort ? counts : counts.map(BigInt) },
        ],
        schema: [
          { name: 'root', num_children: 2 },
          { name: 'x', type: 'DOUBLE', repetition_type: 'REQUIRED' },
          {
            name: 'time',
            type: isShort ? 'INT32' : 'INT64',
            repetition_type: 'REQUIRED',
            logical_type: { type: 'TIME', isAdjustedToUTC: false, unit },
          },
        ],
      });
      const training = 'train leastSquares(fromCsv("./t.parquet", judged: 0), batch: 0) with sgd(1e-30) for 1 steps';
      const [{ metrics }] = run(await plannedWith(training, new Uint8Array(file))).runs;
      // The weights stay at 0, so the loss is half the mean square of the labels.
      assertClose([metrics.loss], [SECONDS.reduce((sum, seconds) => sum + seconds ** 2, 0) / 8]);
    });
  }
});

describe('three workers with equal shares and whole batches', () => {
  const DATA = 'gaussianRegression(samples: 30, features: 3)';
  const OWN = `problem own(data: dataset = ${DATA}) {
    state w = zeros(featureCount(data))
    loss = mean((features(data, batch: 0) @ w - labels(data, batch: 0)) ^ 2) / 2
  }`;

  for (const [problem, metrics] of [
    ['own(split: blocks)', ['loss', 'testLoss']],
    [
      `twoLayerNetwork(${DATA}, hidden: 4, lambda: 0.1, batch: 0, split: blocks)`,
      ['loss', 'testLoss', 'gaussNewtonTrace'],
    ],
  ] as const) {
    it(`end with the ${metrics.join(', ')} of one worker in ${problem.split('(')[0]}`, async () => {
      const reads = metrics.map((metric) => `expect ${metric} > 0`).join('\n');
      const [one, three] = await Promise.all(
        [1, 3].map((count) =>
          planned(`${problem} with sgd(0.1) across workers(${count}) for 5 steps\n${reads}`, {}, OWN),
        ),
      );
      const valuesOf = (experiment: Experiment) => metrics.map((name) => run(experiment).runs[0].metrics[name]);
      assert.ok(valuesOf(one).every((value) => Number(value) > 0));
      assertClose(valuesOf(three), valuesOf(one));
    });
  }
});

describe('a table of cables with named ranks', () => {
  const CABLES = [
    ['gpu0', 'left', 4],
    ['gpu1', 'left', 4],
    ['gpu2', 'right', 4],
    ['gpu3', 'right', 4],
    ['left', 'right', 1],
  ] as const;

  async function timeWith(unit: string, factor: number): Promise<number> {
    const rows = CABLES.map(([from, to, speed]) => `${from},${to},${speed * factor}`);
    const file = new TextEncoder().encode([`from,to,bandwidth (${unit})`, ...rows].join('\n'));
    const line = 'allreduce 1 GB on fromFile("./t.csv", ranks: ["gpu*"], latency: 0 s) using multitree(rule: bySpeed)';
    return Number(run(await plannedWith(line, file)).runs[0].metrics.time);
  }

  it('takes the same time in any unit, and a thousandth of it with cables that are 1,000 times as fast', async () => {
    const time = await timeWith('GB/s', 1);
    // The whole message crosses the slow cable once in each direction.
    assert.ok(time >= 1);
    const others = [await timeWith('Gb/s', 8), await timeWith('MB/s', 1000), 1000 * (await timeWith('TB/s', 1))];
    assertClose(others, [time, time, time]);
  });
});

describe('a search whose trials are all equal', () => {
  it('advises no wider range, and names no winner', async () => {
    // The start is the minimum, so no rate changes the loss.
    const { answer, comparison } = await lastReport(`problem flat {
      state w = zeros(2)
      loss = 1 + dot(w, w)
    }
    experiment e {
      train flat with method for 5 steps
      search lr = [0.01, 0.1, 1]
      vary method = [sgd(lr), adam(lr)]
      minimize loss
    }`);
    assert.doesNotMatch(answer?.text ?? 'wider', /wider/);
    assert.equal(comparison?.criteria[0].conditions[0].nLeaders, 2);
  });
});
