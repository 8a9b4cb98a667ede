/** The tables of a search that was interrupted while its best points ran with fresh seeds. */
import assert from 'node:assert/strict';
import { searchTable } from '../../../runtime/charts/tables/search-table.ts';
import { isSummary, summaryTable } from '../../../runtime/charts/tables/summary-table.ts';
import { createReport } from '../../../runtime/report/create-report.ts';
import { runOf } from './report-of.ts';

describe('an interrupted search', () => {
  for (const nSeeds of [1, 3]) {
    it(`does not present ${nSeeds} of its own seeds as 10 fresh ones`, async () => {
      const { experiment, records } = await runOf(
        'train quadratic([1, 2], noise: 1) with method for 5 steps',
        'vary method = [sgd(lr), momentum(lr, 0.5)]',
        'search lr = [0.01, 0.2]',
        'minimize loss',
        `repeat ${nSeeds}`,
      );
      // The second method has 9 of the 10 fresh runs of its first finalist, and no run of the second one.
      const lastFresh = records.findLastIndex((record) => 'isFresh' in record) - 10;
      const report = createReport(experiment, records.slice(0, lastFresh));
      const table = report.charts.find(isSummary)!;
      assert.match(summaryTable(table, table.summary).note, new RegExp(`over ${nSeeds} to 10 seeds`));
      assert.doesNotMatch(table.title, /fresh/);
      assert.match(searchTable(report.searches!, report).note, /Rows without ± have the value from the search/);
      for (const [row, { best }] of report.searches!.entries())
        assert.ok(Math.abs(table.cells[row][0]! - best[0].values[0]) < 1e-12);
    });
  }
});
