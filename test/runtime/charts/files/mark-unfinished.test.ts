import assert from 'node:assert/strict';
import { formatOfFile } from '../../../../runtime/charts/files/chart-formats.ts';
import { markUnfinished } from '../../../../runtime/charts/files/mark-unfinished.ts';
import { createReport } from '../../../../runtime/report/create-report.ts';
import { runOf } from '../../report/report-of.ts';

describe('a table that is saved alone', () => {
  it('is marked as unfinished until the last run ends', async () => {
    const { experiment, records } = await runOf(
      'train quadratic([1]) with sgd(lr) for 2 steps',
      'vary lr = [0.1, 0.2]',
      'chart table(row: lr, value: loss)',
    );
    const saved = (file: string, nRuns: number): string => {
      const report = createReport(
        experiment,
        records.filter((record) => record.type !== 'summary' || record.point < nRuns),
      );
      const table = markUnfinished(report.charts[0], report);
      return formatOfFile(file, table).write!(table);
    };
    for (const file of ['table.tex', 'table.svg']) {
      assert.match(saved(file, 1), /\(unfinished: 1 of 2 runs\)/);
      assert.doesNotMatch(saved(file, 2), /unfinished/);
    }
  });
});
