/** The texts of a summary table: mean ± standard deviation, with the best of each column marked. All formats use them. */
import type { ChartModel, HeatmapModel, TableSummary } from '../../api/report.ts';
import { axisFormat, axisTitle } from '../../base/units/axis-format.ts';
import { valueHeadings } from '../drawing/short-labels.ts';
import { powerOfTen } from '../drawing/text-spans.ts';

export interface SummaryCell {
  readonly text: string;
  readonly isBest?: boolean;
}

export interface SummaryTable {
  /** The first row and the first column are headings. */
  readonly rows: readonly (readonly SummaryCell[])[];
  /** Says what the numbers are. */
  readonly note: string;
}

const NO_VALUE = '–';
/** Digits that a mean may get in addition, so that its deviation is not printed as 0. */
const EXTRA_DIGITS = 2;

export function summaryTable({ x, y, value, cells }: HeatmapModel, summary: TableSummary): SummaryTable {
  const { title, factor } = axisFormat(
    { ...value, scale: 'linear' },
    cells.flat().filter((cell) => cell !== null),
  );
  const columns = x.values.map((_, c) => {
    const entries = cells.map((row, r) => {
      const mean = row[c] ?? null;
      return mean === null ? undefined : { mean: mean / factor, std: (summary.deviations[r]?.[c] ?? 0) / factor };
    });
    return columnCells(entries, summary);
  });
  const head = [axisTitle(y), ...(x.label === '' ? [title] : valueHeadings(x, x.values))].map((text) => ({ text }));
  const body = valueHeadings(y, y.values).map((text, r) => [{ text }, ...columns.map((column) => column[r])]);
  const seeds = summary.nSeeds ? `${summary.nSeeds} seeds` : 'the seeds';
  const notes = [
    summary.deviations.flat().some(Boolean) ? `${title}: mean ± standard deviation over ${seeds}.` : `${title}.`,
    columns.flat().some(({ isBest }) => isBest) && `Best: the ${summary.best} value of each column.`,
    cells.flat().includes(null) && 'A dash means that a run has no value.',
  ];
  return { rows: [head, ...body], note: notes.filter(Boolean).join(' ') };
}

interface Entry {
  readonly mean: number;
  readonly std: number;
}

const exponentOf = (value: number): number => Number(value.toExponential(9).split('e')[1]);

/** A column has one notation and one number of decimals. Means that are printed alike are equally good. */
function columnCells(entries: readonly (Entry | undefined)[], { digits, best }: TableSummary): readonly SummaryCell[] {
  const known = entries.filter((entry) => entry !== undefined);
  const isScientific = known.some(({ mean }) => exponentOf(mean) < -3 || exponentOf(mean) >= 6);
  const powerOf = (mean: number): number => (isScientific ? exponentOf(mean) : 0);
  const needed = known.map(({ mean, std }) => {
    if (!isScientific && std === 0 && Number.isInteger(mean)) return 0;
    const usual = digits - 1 - exponentOf(mean);
    return powerOf(mean) + (std > 0 ? Math.min(usual + EXTRA_DIGITS, Math.max(usual, -exponentOf(std))) : usual);
  });
  const decimals = Math.max(0, ...needed);
  const print = (value: number, mean: number): string => (value / 10 ** powerOf(mean)).toFixed(decimals);
  const printed = ({ mean }: Entry): number => Number(`${print(mean, mean)}e${powerOf(mean)}`);
  const winner = (best === 'lowest' ? Math.min : Math.max)(...known.map(printed));
  return entries.map((entry) => {
    if (!entry) return { text: NO_VALUE };
    const { mean, std } = entry;
    const numbers = `${print(mean, mean).replace('-', '−')}${std > 0 ? ` ± ${print(std, mean)}` : ''}`;
    const text =
      isScientific && mean !== 0 ? `${std > 0 ? `(${numbers})` : numbers}×${powerOfTen(powerOf(mean))}` : numbers;
    return { text, isBest: best !== 'none' && entries.length > 1 && printed(entry) === winner };
  });
}

export const isSummary = (chart: ChartModel): chart is HeatmapModel & { readonly summary: TableSummary } =>
  chart.kind === 'heatmap' && chart.summary !== undefined;
