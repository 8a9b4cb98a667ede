/** Which metrics and columns are shown with a percent or dollar sign. */
import assert from 'node:assert/strict';
import { METRIC_GROUPS } from '../../../language/semantics/operations/metric-groups.ts';
import { displayByName } from '../../../runtime/api/display.ts';
import type { ExperimentReport } from '../../../runtime/api/report.ts';
import type { MetricInfo } from '../../../runtime/api/run.ts';
import { commonUnit, formatQuantity } from '../../../runtime/base/units/format.ts';
import { cellText, withUnitSystems } from '../../../runtime/charts/tables/seed-means.ts';
import { isSummary, summaryTable } from '../../../runtime/charts/tables/summary-table.ts';
import { runsOfReport } from '../../../runtime/host/records/bare-experiment.ts';
import { createReport } from '../../../runtime/report/create-report.ts';
import { expectIssues } from '../../language/marks.ts';
import { reportOf } from './report-of.ts';

const bodyWith = (...measures: string[]): string =>
  `optimizer o(a: real) { x = x - a * gradient\n${measures.map((line) => `measure ${line}\n`).join('')}}`;
const TRAINING = ['train quadratic([1]) with o(lr) for 3 steps', 'vary lr = [0.1, 0.2]'];
const shownAs = ({ metrics }: ExperimentReport, ...names: string[]) =>
  names.map((name) => (metrics.find((metric) => metric.name === name) ?? assert.fail(name)).shownAs);

describe('the display of a metric', () => {
  it('follows the name of a `measure`, and not the name of a column', async () => {
    const names = ['efficiency', 'utilization', 'fooShare', 'gpuUtilization', 'dollarsX', 'inDollars', 'share'];
    const body = bodyWith(...names.map((name) => `${name} = norm(x)`));
    const report = await reportOf(body, ...TRAINING, 'let ownShare = loss');
    const expected = ['percent', 'percent', 'percent', 'percent', '$', '$', undefined, undefined];
    assert.deepEqual(shownAs(report, ...names, 'ownShare'), expected);
  });

  it('can be stated together with a direction, changes no value, and survives in a stored report', async () => {
    const body = bodyWith(
      'plain = norm(x)',
      'efficiency = asNumber(norm(x))',
      'hits = asPercent(higherIsBetter(norm(x)))',
      'fooShare = lowerIsBetter(asDollars(norm(x)))',
    );
    const columns = ['let part = asPercent(loss)', 'let bill = higherIsBetter(asDollars(plain))'];
    const report = await reportOf(body, ...TRAINING, ...columns, 'chart bar(x: lr, y: part)');
    const names = ['efficiency', 'hits', 'fooShare', 'part', 'bill'];
    const expected = [undefined, 'percent', '$', 'percent', '$'];
    assert.deepEqual(shownAs(report, ...names), expected);
    assert.deepEqual(
      names.map((name) => report.directions?.[name]),
      [undefined, 'higher', 'lower', 'lower', 'higher'],
    );
    const [row] = report.rows;
    assert.deepEqual(
      names.map((name) => row[name]),
      [row.plain, row.plain, row.plain, row.loss, row.plain],
    );
    assert.equal(report.charts[0].y.shownAs, 'percent');
    assert.match(report.answer?.text ?? '', /[\d.]+ %/);
    const { experiment, records } = runsOfReport(report);
    assert.deepEqual(shownAs(createReport(experiment, records), ...names), expected);
  });

  it('is inherited by values that select or aggregate a stated one, but not by calculations', async () => {
    const body = bodyWith('hits = asPercent(norm(x))', 'fooShare = norm(x)');
    const kept = [
      'mean(hits, over: lr)',
      'higherIsBetter(c0)',
      'hits[lr: 0.1]',
      'max(hits, over: step)',
      'hits[step: 1]',
    ];
    const lost = ['argmax(hits, over: lr)', 'hits / c0', 'asNumber(hits)', 'mean(fooShare, over: lr)'];
    const columns = [...kept, ...lost].map((value, i) => `let c${i} = ${value}`);
    const report = await reportOf(body, ...TRAINING, ...columns, 'chart bar(x: lr, y: higherIsBetter(hits))');
    assert.deepEqual(shownAs(report, ...columns.map((_, i) => `c${i}`)), [
      ...kept.map(() => 'percent'),
      ...lost.map(() => undefined),
    ]);
    assert.equal(report.charts[0].y.shownAs, 'percent');
  });

  it('cannot be stated twice for one value, or differently for one name', async () => {
    await expectIssues(`
      optimizer a() { x = x - gradient
        measure hits = asPercent(0.7) }
      optimizer b() { x = x - gradient
        measure hits = asDollars(0.7) }
      optimizer c() { x = x - gradient
        measure hits = asPercent(asDollars(0.7)) }
                       ^^^^^^^^^^^^^^^^^^^^^^^^^ type/mismatch
      experiment e {
        train quadratic([1]) with rule for 3 steps
        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ type/mismatch
        vary rule = [a, b]
      }
      experiment f {
        train quadratic([1]) with a for 3 steps
        let twice = asPercent(lowerIsBetter(asDollars(loss)))
                    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ type/mismatch
      }`);
  });

  it('is in the heading of a summary table', async () => {
    const { charts } = await reportOf(
      bodyWith(),
      ...TRAINING,
      'let bill = asDollars(loss)',
      'chart table(row: lr, value: bill)',
    );
    const table = charts.find(isSummary) ?? assert.fail('no table');
    assert.equal(summaryTable(table, table.summary).rows[0][1].text, 'bill [$]');
  });

  it('is used by sentences about the target of a run', async () => {
    const train = 'train quadratic([1]) with o(0.5) until left <= 0.25 within 9 steps';
    const { answer } = await reportOf(bodyWith('left = asPercent(norm(x))'), train);
    assert.match(answer?.text ?? '', /reached a left of 25 %/);
  });

  it('is not stated by a function of the file with the same name', async () => {
    const own = 'fn asPercent(v: real) = 100 * v';
    const report = await reportOf(own, bodyWith('hits = asPercent(0.5)'), ...TRAINING, 'let part = asPercent(0.25)');
    assert.deepEqual(shownAs(report, 'hits', 'part'), [undefined, undefined]);
    assert.deepEqual([report.rows[0].hits, report.rows[0].part], [50, 25]);
  });

  it('cannot be stated for a part of a value, or for a value with a unit', async () => {
    await expectIssues(`
      experiment e {
        allreduce 1 MB on ring(4, bandwidth: 1 GB/s) using ring
        let a = 2 * asPercent(efficiency)
                    ^^^^^^^^^^^^^^^^^^^^^ type/mismatch
        let b = asDollars(time)
                ^^^^^^^^^^^^^^^ type/mismatch
      }`);
  });

  it('is in the record of every built-in metric that has a sign', () => {
    const metrics = Object.values(METRIC_GROUPS).flatMap(({ metrics }): readonly MetricInfo[] => metrics);
    for (const { name, unit, display = 'number' } of metrics)
      if (unit === '') assert.equal(display, displayByName(name), name);
  });
});

describe('a column of sizes or bandwidths', () => {
  it('has one system of units', () => {
    const textsOf = (...rows: readonly Record<string, number>[]): string[] =>
      rows.map((row) => cellText(row, withUnitSystems([{ name: 'sent', unit: 'B' }], rows)[0]));
    assert.deepEqual(textsOf({ sent: 18.9e9 }, { sent: 7.28e9, '±sent': 1e8 }), ['18.9 GB', '7.28 ± 0.10 GB']);
    assert.deepEqual(textsOf({ sent: 2 ** 20 }, { sent: 2 ** 30 }, { sent: 1e9 }), ['1 MiB', '1 GiB', '953.7 MiB']);
    const rates = [5, 1e9, 2e12, 2 ** 30];
    const unit = commonUnit({ unit: 'B/s' }, rates);
    assert.deepEqual(
      rates.map((rate) => formatQuantity(rate, unit)),
      ['5 B/s', '1 GB/s', '2 TB/s', '1.074 GB/s'],
    );
  });
});
