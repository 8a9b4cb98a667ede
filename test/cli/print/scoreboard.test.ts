/** The scoreboard in the terminal and on pages, and the answer at the end of a terminal. */
import assert from 'node:assert/strict';
import { formatCharts, formatReport } from '../../../cli/print/format-report.ts';
import { formatScoreboard } from '../../../cli/print/format-scoreboard.ts';
import type { Environment } from '../../../driver/environment.ts';
import type { ExperimentReport } from '../../../runtime/api/report.ts';
import { reportsHtml } from '../../../runtime/charts/files/report-html.ts';
import { writeReport } from '../../../runtime/report/assistant/write-report.ts';
import { reportOf } from '../../runtime/report/report-of.ts';

const SWEEP = [
  'allreduce size on switched(8, bandwidth: 1 GB/s, latency: 5 us) using alg',
  'vary alg = [ring, recursiveDoubling, binomialTree]',
];
const SIZES = 'vary size = [1 kB, 2 kB, 4 kB, 8 MB, 16 MB, 32 MB]';

const printed = (report: ExperimentReport, isTTY: boolean, format = formatReport): readonly string[] =>
  format({ report, skipped: [] }, { colors: false, stdout: { isTTY, columns: 80 } } as Environment)
    .trimEnd()
    .split('\n');

describe('the scoreboard', () => {
  let report: ExperimentReport;
  before(async () => {
    report = await reportOf(...SWEEP, SIZES);
  });

  it('has all its cells within any width', () => {
    for (const width of [40, 50, 80]) {
      const text = formatScoreboard(report, width);
      assert.ok(
        text.split('\n').every(({ length }) => length <= width),
        text,
      );
      assert.equal(text.match(/\d \*/g)?.length, 6, text);
      assert.match(text, /binomialTree/);
    }
  });

  it('precedes the answer at the end of a terminal, and is not piped', () => {
    for (const format of [formatReport, formatCharts]) {
      const [shown, piped] = [true, false].map((isTTY) => printed(report, isTTY, format));
      assert.ok(shown.join('\n').endsWith(`${formatScoreboard(report, 80)}\n${piped[1]}`));
      assert.doesNotMatch(piped.join('\n'), /The table shows/);
    }
  });

  it('marks the same cells on a page and for a language model', () => {
    const marked = (text: string, mark: RegExp): readonly string[] => [...text.matchAll(mark)].map(([, cell]) => cell);
    const expected = marked(formatScoreboard(report, 80), /(\S+) \*/g);
    assert.deepEqual(marked(reportsHtml([report]), /<td><b>(.+?)</g), expected);
    assert.deepEqual(marked(writeReport(report, { lets: [], notes: [] }), /\*\*(.+?)\*\*/g), expected);
  });

  it('does not repeat a written table, or the rows of one axis', async () => {
    const table = 'chart table(row: alg, column: size, value: time)';
    assert.equal(formatScoreboard(await reportOf(...SWEEP, SIZES, table), 80), '');
    assert.equal(formatScoreboard(await reportOf(...SWEEP, 'let size = 1 MB'), 80), '');
  });
});

describe('a terminal', () => {
  it('ends with the best point of a search, and says it once', async () => {
    const report = await reportOf(
      'train quadratic([1]) with sgd(lr) for 1 steps',
      'search lr = [0.1, 0.5]',
      'minimize loss',
    );
    const lines = printed(report, true);
    assert.deepEqual(
      lines.filter((line) => line.includes('loss = 0.125 at lr = 0.5')),
      lines.slice(-1),
    );
  });

  it('has the title of bars once', async () => {
    const lines = printed(await reportOf(...SWEEP, 'let size = 1 MB'), true);
    assert.equal(lines.filter((line) => line === 'time by alg').length, 1);
  });
});
