/** Columns, functions and comprehensions against closed forms. SGD on `quadratic([1])` has the loss (1 - lr)^(2 k) / 2. */
import assert from 'node:assert/strict';
import type { Catalog } from '../../runtime/api/descriptor.ts';
import type { ExperimentReport } from '../../runtime/api/report.ts';
import { runExperiment } from '../../runtime/operations/run-experiment.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { createReport } from '../../runtime/report/create-report.ts';
import { hasSamePoints } from '../../runtime/report/results/same-points.ts';
import { defineFunction } from '../../runtime/sdk/plugin.ts';
import { anyExperimentOf } from '../language/experiment-of.ts';
import { reportsOfText } from '../language/semantics/functions/reports-of-text.ts';
import { observe } from './observe.ts';

const catalog: Catalog = {
  ...builtinCatalog,
  functions: [
    defineFunction({
      name: 'squared',
      doc: 'x^2.',
      params: [{ name: 'x', takes: 'real', doc: 'A number.' }],
      gives: 'real',
      apply: (x) => x * x,
    }),
  ],
};

const FUNCTIONS = `fn twice(v: real) { return 2 * v }
fn opaque(v: real) {
  let k = 0
  while k < 128 { k = k + 1 }
  return k * v / 128
}
fn perLink(v: real) {
  let total = 0
  for cable in links(ring(4, bandwidth: 1 GB/s)) { total = total + v / 8 }
  return total
}`;

const textOf = (lines: string, end = 'for 10 steps', rates = '[0.1]'): string =>
  `${FUNCTIONS}\nexperiment e {\n train quadratic([1]) with sgd(lr) ${end}\n vary lr = ${rates}\n ${lines}\n}`;

const reportOf = async (...parts: Parameters<typeof textOf>): Promise<ExperimentReport> =>
  (await reportsOfText(textOf(...parts), { catalog: parts[0].includes('squared') ? catalog : builtinCatalog }))[0];

const lossAt = (step: number, lr = 0.1): number => (1 - lr) ** (2 * step) / 2;

function assertClose(found: readonly unknown[], expected: readonly number[], tolerance = 1e-9): void {
  const isClose =
    found.length === expected.length &&
    expected.every((value, i) => Math.abs(Number(found[i]) - value) <= tolerance * value);
  assert.ok(isClose, `expected ${expected}, found ${found}`);
}

function pointsOf({ charts }: ExperimentReport, index = 0) {
  const chart = charts[index];
  return chart.kind === 'heatmap' ? assert.fail('expected series') : chart.series[0].points;
}

describe('a loop variable', () => {
  it('hides an axis only in the text', async () => {
    const { rows } = await reportOf(
      'let price = 100 * lr\n let total = sum([opaque(price) for lr in 1 .. 6])\n let mixed = opaque(price + lr)',
      undefined,
      '[0.1, 0.2]',
    );
    assertClose(
      rows.flatMap(({ total, mixed }) => [total, mixed]),
      [60, 10.1, 120, 20.2],
    );
  });

  it('does not let a false claim hold, also in a long loop', async () => {
    const lines = 'let price = 100 * lr\n expect sum([price for lr in 1 .. 200]) < 3000';
    const { report } = await observe({ main: textOf(lines, undefined, '[0.1, 0.2]') });
    assert.deepEqual(
      report?.expectations.map(({ passed, measured }) => [passed, measured]),
      [[false, 4000]],
    );
  });

  it('keeps its value inside of a selection', async () => {
    const { rows } = await reportOf('let a = sum([(w * loss)[lr: 0.1] for w in [lr]])', undefined, '[0.1, 0.2]');
    assertClose(
      rows.map(({ a }) => a),
      [0.1 * lossAt(10), 0.2 * lossAt(10)],
    );
  });

  it('reads the exact value at a step', async () => {
    const { rows } = await reportOf('measure trace(every: 5)\n let a = sum([loss[step: lr] for lr in [3, 4]])');
    assertClose([rows[0].a], [lossAt(3) + lossAt(4)]);
  });

  it('can be a target of `stepsTo`', async () => {
    const { rows } = await reportOf('let a = dot([stepsTo(loss <= lr) for lr in [0.2, 0.1]], [100, 1])');
    assert.equal(rows[0].a, 508);
  });
});

describe('a loop that is too long to be written out', () => {
  it('has the direction of its items', async () => {
    const lines =
      'let a = min(sum([w * loss for w in 1 .. 200]), over: lr)\n let b = min(sum([w * loss for w in -200 .. -1]), over: lr)';
    const { rows } = await reportOf(lines, undefined, '[0.1, 1e200]');
    assertClose([rows[0].a], [20_100 * lossAt(10)]);
    assert.equal(rows[0].b, null);
  });

  it('has the bounds of its items', () =>
    reportOf('expect sum([steps for w in 1 .. 200]) >= 1000', 'until loss < 1e-9 within 5 steps'));

  it('selects a point by the final values', async () => {
    const [report] = await reportsOfText(`experiment e {
      train quadratic([1, 10]) with sgd(lr) for 30 steps
      vary lr = [0.1, 0.18]
      measure trace(every: 5)
      let tuned = argmin(loss, over: lr)
      chart line(x: step, y: mean([loss[lr: tuned] for w in 1 .. 200]))
    }`);
    assertClose([pointsOf(report)[1].y], [lossAt(5, 0.18) + 5 * 0.8 ** 10]);
  });
});

describe('the condition of a run', () => {
  it('can contain calls, lists and loops', async () => {
    const { rows } = await reportOf(
      'let a = stepsTo(loss <= twice(lr))\n let b = stepsTo(sum([w * loss for w in [1]]) <= 0.2)',
      'until max([loss, 0]) <= [lr, 1][0] within 20 steps',
    );
    assert.deepEqual([rows[0].a, rows[0].b, rows[0].steps], [5, 5, 8]);
  });

  const REFUSED: readonly Parameters<typeof textOf>[] = [
    ['let start = loss[step: 0]', 'until loss < start / 10 within 20 steps'],
    ['let first = stepsTo(loss < 0.2)', 'for first steps'],
    ['let best = min(loss, over: step)\n let least = min(best, over: lr)\n let a = stepsTo(loss <= least)'],
    ['let a = sum([stepsTo(loss <= t) for t in [lr]])'],
    ['measure trace\n measure tailMean(of: "loss")\n let a = stepsTo(loss < tailMean)'],
    ['let a = stepsTo(steps > cables)', 'on ring(3, bandwidth: 1 GB/s) using ring for 9 steps'],
    ['chart line(x: step, y: stepsTo(loss < step))'],
    ['let a = sum([stepsTo(perLink(t * loss) <= 1) for t in [1]])'],
  ];
  for (const parts of REFUSED) {
    it(`is refused by the checker if no run can evaluate it: ${parts[0].split('\n').at(-1)}`, async () => {
      const { errors } = await observe({ main: textOf(...parts) });
      assert.match(errors.join(), /^(name\/not-yet|fn\/unknown-arguments)/);
    });
  }
});

describe('a call that only a run can compute', () => {
  it('has its true curve', async () => {
    const report = await reportOf(`measure trace(every: 5)
      let a = squared(twice(loss))
      let early = a[step: 3]
      let half = a[step: steps / 2]
      chart line(x: step, y: a)`);
    const expected = (step: number): number => (2 * lossAt(step)) ** 2;
    assertClose(
      pointsOf(report).map(({ y }) => y),
      [0, 5, 10].map(expected),
    );
    assertClose([report.rows[0].early, report.rows[0].half], [3, 5].map(expected));
  });

  it('has a curve without a trace, and a value if the run misses its target', async () => {
    const report = await reportOf(
      'let a = perLink(loss)\n let cost = perLink(steps)\n chart line(x: step, y: a)',
      'until loss < 1e-9 within 2 steps',
    );
    assertClose(
      pointsOf(report).map(({ y }) => y),
      [0, 1, 2].map((step) => lossAt(step)),
      1e-5,
    );
    assertClose([report.rows[0].a], [lossAt(2)]);
    assert.equal(report.rows[0].cost, null);
  });

  it('says that stored results lack its curve', async () => {
    const lines = 'measure trace\n let a = perLink(loss)';
    const records = [...runExperiment(await anyExperimentOf(textOf(lines)), builtinCatalog)];
    const report = createReport(await anyExperimentOf(textOf(`${lines}\n chart line(x: step, y: a)`)), records);
    assert.deepEqual(pointsOf(report), []);
    assert.match(report.charts[0].incomplete ?? '', /no curve of `perLink\(loss\)`/);
  });

  it('needs new runs after an edit of its function', async () => {
    const text = textOf('let a = perLink(loss)');
    assert.ok(!hasSamePoints(await anyExperimentOf(text), await anyExperimentOf(text.replace('v / 8', 'v / 4'))));
  });
});

describe('a column', () => {
  it('has the direction of a function with a requirement or a recursion', async () => {
    const text = `fn checked(v: real) {\n require v >= 0 "is negative"\n return 2 * v\n}
      fn power(v: real, k: count) = if k < 1 then v else 2 * power(v, k - 1)
      ${textOf('let a = min(checked(loss), over: lr)\n let b = min(power(loss, 3), over: lr)\n let c = power(loss, 30)', undefined, '[0.1, 1e200]')}`;
    const [{ rows }] = await reportsOfText(text);
    assertClose(
      [rows[0].a, rows[0].b, rows[0].c],
      [2, 8, 2 ** 30].map((factor) => factor * lossAt(10)),
    );
  });

  it('can aggregate an axis for the run', async () => {
    const { rows } = await reportOf('let n = 10 * max(lr, over: lr)', 'across workers(n) for 1 steps', '[0.1, 0.2]');
    assert.deepEqual(
      rows.map(({ n }) => n),
      [2, 2],
    );
  });

  it('can be the x axis of a curve', async () => {
    const lines = 'measure trace\n let minutes = wallClock / 1 min\n chart line(x: minutes, y: loss)';
    const report = await reportOf(lines, 'across workers(2, computeTime: 30 s) for 4 steps');
    assertClose(
      pointsOf(report).map(({ x }) => x),
      [0, 0.5, 1, 1.5, 2],
    );
  });

  it('can pass a selection of axes to a function', async () => {
    const { rows } = await reportOf('let ratio = lr / lr[lr: 0.2]\n let a = opaque(ratio)', undefined, '[0.1, 0.2]');
    assertClose(
      rows.map(({ a }) => a),
      [0.5, 1],
    );
  });

  it('has the range of the metric that it follows', async () => {
    const [report] = await reportsOfText(`experiment e {
      pretrain llama2_7b with parallel(tensor: 8, batch: b) on a100(1) for 1e10 tokens at batch 16
      vary b = [64]
      let perYear = 365 / days
      chart bar(x: b, y: perYear)
    }`);
    const [{ low, high }] = pointsOf(report);
    assertClose(
      [low, high],
      [report.rows[0].daysHigh, report.rows[0].daysLow].map((days) => 365 / Number(days)),
    );
  });

  it('stays quick if its functions double their argument many times', async () => {
    const text = `fn doubled(v: real) {\n let t = v\n for i in 1 .. 60 { t = t + t }\n return t\n}
      fn counted(v: real) {\n let t = v\n for i in 1 .. 99, k in 1 .. 99 { t = t + 1 }\n return t\n}
      ${textOf('let a = doubled(doubled(loss))\n let b = counted(loss)')}`;
    const [{ rows }] = await reportsOfText(text);
    assertClose([rows[0].a, rows[0].b], [2 ** 120 * lossAt(10), 99 * 99 + lossAt(10)]);
  });
});
