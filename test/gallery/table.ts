/** The table with which the gallery opens. Its numbers are computed from the stored runs. */
import { withTables } from '../../cli/reference/formats-page.ts';
import { PAPERS, type Paper, type ValuesAt } from './papers.ts';
import { readRuns } from './stored-runs.ts';

export const GALLERY = 'docs/evidence/gallery.md';

export function withPapers(page: string, runs = readRuns()): string {
  const valuesAt: ValuesAt = (name, metric, point = {}) => {
    const { columns, rows } = runs[name];
    const values = rows
      .filter((row) => Object.entries(point).every(([axis, value]) => row[columns.indexOf(axis)] === value))
      .map((row) => row[columns.indexOf(metric)]);
    if (values.length > 0 && values.every((value) => typeof value === 'number')) return values;
    throw new Error(`expected values of \`${metric}\` at ${JSON.stringify(point)} in the stored runs of \`${name}\``);
  };
  const rowOf = ({ method, example, venue, claim, result, size, verdict }: Paper): readonly string[] => [
    `[${method}](../../examples/${example}.syncline), ${venue}`,
    claim,
    result(valuesAt),
    size,
    `**Holds:** ${verdict.holds}.${verdict.fails ? ` **Does not hold:** ${verdict.fails}.` : ''} **Not tested:** ${verdict.untested}.`,
  ];
  const head = ['paper', 'headline claim', 'our result', 'our size', 'verdict'];
  const rows = [head, head.map(() => '---'), ...PAPERS.map(rowOf)];
  return withTables(page, { papers: rows.map((cells) => `| ${cells.join(' | ')} |`).join('\n') });
}
