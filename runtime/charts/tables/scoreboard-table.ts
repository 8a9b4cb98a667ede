/** The scoreboard as it stands beside the answer on saved pages and in Markdown. */
import type { ExperimentReport, HeatmapModel } from '../../api/report.ts';
import { isSummary, type SummaryTable, summaryTable } from './summary-table.ts';

/** A larger table is no summary. */
const MAX_ROWS = 24;
const MAX_COLUMNS = 8;
/** More columns of values do not fit in a panel beside the editor. */
const FEW_COLUMNS = 4;

/** `undefined` if the report has one axis, whose rows say the same, or if one of its charts is this table. */
export function scoreboardTable({
  scoreboard,
  charts,
}: Pick<ExperimentReport, 'scoreboard' | 'charts'>): SummaryTable | undefined {
  if (!scoreboard || !isSummary(scoreboard)) return undefined;
  const nRows = scoreboard.y.values.length;
  const nColumns = scoreboard.x.values.length;
  const shorter = Math.min(nRows, nColumns);
  if (shorter < 2 || shorter > MAX_COLUMNS || Math.max(nRows, nColumns) > MAX_ROWS) return undefined;
  if (charts.filter(isSummary).some((chart) => valuesOf(chart) === valuesOf(scoreboard))) return undefined;
  const table = summaryTable(scoreboard, scoreboard.summary, 'names');
  return nColumns > Math.max(FEW_COLUMNS, nRows) ? transposed(table) : table;
}

/** The corner stays empty, because it names the axis of the rows. */
const transposed = ({ rows, note }: SummaryTable): SummaryTable => ({
  rows: rows[0].map((_, c) => rows.map((row, r) => (r + c > 0 ? row[c] : { text: '' }))),
  groupStarts: [],
  note,
});

/** Equal for tables with the same numbers in any arrangement. */
const valuesOf = ({ cells }: HeatmapModel): string =>
  String(
    cells
      .flat()
      .flatMap((cell) => cell?.toPrecision(6) ?? [])
      .sort(),
  );
