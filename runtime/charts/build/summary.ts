/** Arranges samples as a summary table, for a `chart table` line or from the rows of a report. */
import { mean, sampleStandardDeviation } from 'simple-statistics';
import type { FigureInfo } from '../../api/chart.ts';
import type { ExperimentReport, HeatmapModel, ReportColumn, TableSummary } from '../../api/report.ts';
import { goalOf } from '../drawing/metric-goal.ts';
import { cellText } from '../tables/seed-means.ts';
import { tableColumns } from '../tables/table-columns.ts';
import { chartAxis, chartPlace } from './series.ts';

export interface SummaryEntry {
  readonly row: number | string;
  readonly column: number | string;
  readonly mean: number | null;
  /** `null` if the seeds do not differ. */
  readonly std: number | null;
}

export interface SummaryOptions {
  readonly title: string;
  readonly row: FigureInfo;
  readonly column?: FigureInfo;
  readonly value: FigureInfo;
  readonly best: TableSummary['best'] | 'auto';
  readonly digits: number;
}

/** Numbers ascend, because a search tries them in any order. Texts keep the order of their first entry. */
function orderedHeadings(values: readonly (number | string)[]): (number | string)[] {
  const distinct = [...new Set(values)];
  const numbers = distinct.filter((value) => typeof value === 'number');
  return numbers.length === distinct.length ? numbers.sort((a, b) => a - b) : distinct;
}

export function summaryModel(entries: readonly SummaryEntry[], options: SummaryOptions): HeatmapModel {
  const { title, row, column = { label: '', unit: '' }, value, best, digits } = options;
  const rows = orderedHeadings(entries.map((entry) => entry.row));
  const columns = orderedHeadings(entries.map((entry) => entry.column));
  const byPlace = new Map(entries.map((entry) => [JSON.stringify([entry.row, entry.column]), entry]));
  const cellsOf = (part: 'mean' | 'std') =>
    rows.map((r) => columns.map((c) => byPlace.get(JSON.stringify([r, c]))?.[part] ?? null));
  const goal = goalOf(value) ?? (COSTS.test(value.label) ? 'low' : undefined);
  return {
    kind: 'heatmap',
    title,
    x: { ...chartAxis(column, 'linear'), values: columns },
    y: { ...chartAxis(row, 'linear'), values: rows },
    value: chartAxis(value, 'linear'),
    cells: cellsOf('mean'),
    summary: { deviations: cellsOf('std'), best: best !== 'auto' ? best : goal ? `${goal}est` : 'none', digits },
  };
}

const COSTS = /^(steps|stepsTo\(.*\)|epochs|bytes\w+|gradientNorm( \^ 2)?)$/;

/**
 * The main metric of a report without a table. The columns are the facets of its first chart, or else the first axis
 * that does not name the series; the other axes are the rows.
 */
export function summaryOfRows(report: ExperimentReport): HeatmapModel {
  const axes = report.axes.filter(({ name }) => name !== 'seed');
  const chart = report.charts.find((one) => one.kind !== 'heatmap');
  const { asked, telling } = tableColumns(report);
  const drawn = report.metrics.filter(({ name }) => name === chart?.y.label);
  const hasNumbers = ({ name }: ReportColumn): boolean => report.rows.some((row) => typeof row[name] === 'number');
  const metric = [...drawn, ...asked, ...telling, ...report.metrics].find(hasNumbers) ?? { name: '', unit: '' };
  const texts = axes.filter((axis) => !hasNumbers(axis));
  const isCompared = ({ name }: ReportColumn): boolean =>
    chart?.series[0]?.name.startsWith(String(report.rows[0]?.[name])) === true;
  const compared = texts.find(isCompared) ?? texts.at(-1) ?? axes[0];
  const column =
    axes.find(({ name }) => name === chart?.facets?.axis) ?? [...texts, ...axes].find((axis) => axis !== compared);
  const others = axes.filter((axis) => axis !== column);
  const seeds = new Map<string, { readonly place: Pick<SummaryEntry, 'row' | 'column'>; readonly values: unknown[] }>();
  // A failed run has no row, and leaves its cell without a value.
  for (const run of [...report.rows, ...report.failures.map((failure) => failure.axes)]) {
    const names = others.map((axis) => `${hasNumbers(axis) ? `${axis.name} = ` : ''}${cellText(run, axis)}`);
    const place = {
      row: names.join(', ') || report.experiment,
      column: (column && chartPlace(run[column.name])) ?? '',
    };
    const cell = seeds.get(JSON.stringify(place)) ?? { place, values: [] };
    cell.values.push(run[metric.name]);
    seeds.set(JSON.stringify(place), cell);
  }
  const entries = [...seeds.values()].map(({ place, values }): SummaryEntry => {
    if (!values.every((value) => typeof value === 'number')) return { ...place, mean: null, std: null };
    return { ...place, mean: mean(values), std: new Set(values).size > 1 ? sampleStandardDeviation(values) : null };
  });
  const model = summaryModel(entries, {
    title: report.title,
    row: { label: others.map(({ name }) => name).join(', '), unit: '' },
    column: column && { label: column.name, unit: column.unit },
    value: { label: metric.name, unit: metric.unit },
    best: 'auto',
    digits: 3,
  });
  return { ...model, x: { ...model.x, shownAs: column?.shownAs }, value: { ...model.value, shownAs: metric.shownAs } };
}
