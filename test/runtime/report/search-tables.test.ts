/** Summary tables that read searched settings. */
import assert from 'node:assert/strict';
import type { HeatmapModel } from '../../../runtime/api/report.ts';
import { answersOfSearches } from '../../../runtime/charts/drawing/search-answer.ts';
import { reportLatex } from '../../../runtime/charts/index.ts';
import { searchTable } from '../../../runtime/charts/tables/search-table.ts';
import { reportOf } from './report-of.ts';

const SEARCH = ['train quadratic([c]) with m for 1 steps', 'search lr = [0.125, 0.25, 0.5, 1]', 'minimize loss'];

describe('a summary table of a search', () => {
  it('lists the chosen settings', async () => {
    const report = await reportOf(
      ...SEARCH,
      'vary m = [sgd(lr), sgd(2 * lr), adam(0.1)]',
      'vary c = [1, 2]',
      'chart table(row: m, column: c, value: lr, title: "lr")',
    );
    assert.deepEqual((report.charts[0] as HeatmapModel).cells, [
      [1, 0.5],
      [0.5, 0.25],
      [null, null],
    ]);
    assert.match(reportLatex(report), /\\caption\{The table shows lr\. A dash/);
    assert.match(answersOfSearches(report)[4].best, /= 0\.405$/);
  });

  it('shows the standard deviation of the fresh seeds', async () => {
    const report = await reportOf(...SEARCH, 'vary m = [sgd(lr)]', 'vary c = [1]');
    const [search] = report.searches!;
    // The values 4, 5 and 6 have a deviation of 1. Student's quantile for two degrees of freedom is 4.3027.
    const fresh = { nSeeds: 3, nValid: 3, intervals: [4.3027 / Math.sqrt(3)], inSearch: [5] };
    const { rows } = searchTable([{ ...search, best: [{ ...search.best[0], values: [5], fresh }] }], report);
    assert.equal(rows[1].at(-1)?.text, '5.00 ± 1.00');
  });

  it('has a cell for each trial if a searched setting is a heading', async () => {
    const { charts } = await reportOf(
      ...SEARCH,
      'vary (name, m) = [("A", sgd(lr)), ("B", sgd(k * lr))]',
      'search k = [0.5, 0.25]',
      'vary c = [1, 1.5]',
      'chart table(row: name, column: lr, value: loss)',
    );
    const { y, cells } = charts[0] as HeatmapModel;
    const losses = (c: number, k: number): number[] =>
      [0.125, 0.25, 0.5, 1].map((lr) => (c / 2) * (1 - c * k * lr) ** 2);
    const expected: Record<string, number[]> = {};
    for (const c of [1, 1.5]) {
      expected[`A, c = ${c}`] = losses(c, 1);
      for (const k of [0.5, 0.25]) expected[`B, k = ${k}, c = ${c}`] = losses(c, k);
    }
    assert.deepEqual(Object.fromEntries(y.values.map((name, row) => [name, cells[row]])), expected);
  });
});
