/** The scoreboard as text that fits the width of a terminal. */
import stringWidth from 'string-width';
import type { ExperimentReport } from '../../runtime/api/report.ts';
import { scoreboardTable, transposed } from '../../runtime/charts/tables/scoreboard-table.ts';
import type { SummaryTable } from '../../runtime/charts/tables/summary-table.ts';
import { drawSummary } from '../text-charts/draw-summary.ts';

/** A table that is too wide is transposed, or else continued below. It begins with an empty line. */
export function formatScoreboard(report: ExperimentReport, width: number): string {
  const table = scoreboardTable(report);
  if (!table) return '';
  const fits = (part: SummaryTable): boolean => drawSummary(part, width).every((line) => stringWidth(line) <= width);
  const whole = [table, transposed(table)].find(fits);
  return (whole ? [whole] : splitColumns(table, fits))
    .map((part) => `\n${drawSummary(part, width).join('\n')}\n`)
    .join('');
}

/** Each part repeats the headings of the rows, and the last one has the note. */
function splitColumns(table: SummaryTable, fits: (part: SummaryTable) => boolean): readonly SummaryTable[] {
  const nColumns = table.rows[0].length;
  const partOf = (from: number, to: number): SummaryTable => ({
    ...table,
    rows: table.rows.map((row) => [row[0], ...row.slice(from, to)]),
    note: to === nColumns ? table.note : '',
  });
  const parts: SummaryTable[] = [];
  for (let from = 1; from < nColumns; ) {
    let to = from + 1;
    while (to < nColumns && fits(partOf(from, to + 1))) to++;
    parts.push(partOf(from, to));
    from = to;
  }
  return parts;
}
