/** Finds the row of a mark in a chart, by its point. Without one, its position and its label decide. */

import type {
  ExperimentReport,
  HeatmapModel,
  MarkSource,
  PointValues,
  ReportColumn,
  SeriesChartModel,
} from '../../../runtime/api/report.ts';
import { chosenTexts } from '../../../runtime/charts/drawing/series-looks.ts';
import { partsOf } from '../../../runtime/charts/drawing/short-labels.ts';
import { cellText } from '../../../runtime/charts/tables/seed-means.ts';
import { isHistory } from '../../../runtime/report/default-charts/chart-line.ts';
import type { DrawnPoint } from '../charts/chart-tooltip.ts';

export type Row = ExperimentReport['rows'][number];

/** A point, bar or cell of a chart. */
export interface Mark {
  /** The name of its series or bar. It lists axis values, which may be shortened. */
  readonly label: string;
  /** Its coordinates, by the labels of the chart's axes. */
  readonly at: Readonly<Record<string, number | string>>;
  /** The values of its axes, as far as the chart has them. */
  readonly point?: PointValues;
}

/** `series` is an index. */
export function markOfPoint(model: SeriesChartModel, series: number, point: DrawnPoint): Mark {
  const { x, y, contours } = model;
  const label = [model.series[series]?.name ?? '', ...chosenTexts(model.series[series] ?? {})].join(', ');
  const { axes, point: ofSeries, sources } = model.series[series] ?? {};
  const values = ofSeries ?? pointAt(sources, point.exactX, point.exactY) ?? axes;
  // The whole line of a history belongs to one point.
  if (isHistory(model) || model.draw === 'curves') return { label, at: {}, point: values };
  const height = contours && point.exactHeight !== undefined && { [contours.value.label]: point.exactHeight };
  return { label, at: { ...height, [y.label]: point.exactY, [x.label]: point.exactX }, point: values };
}

/** `row` and `column` are indices. */
export function markOfCell({ x, y, value, cells, sources }: HeatmapModel, row: number, column: number): Mark {
  const cell = cells[row][column];
  return {
    label: '',
    at: { ...(cell !== null && { [value.label]: cell }), [x.label]: x.values[column], [y.label]: y.values[row] },
    point: pointAt(sources, x.values[column], y.values[row]),
  };
}

const pointAt = (
  sources: readonly MarkSource[] | undefined,
  x: MarkSource['x'],
  y: MarkSource['y'],
): PointValues | undefined => sources?.find((source) => source.x === x && source.y === y)?.point;

/** Of the rows with the axis values of the mark, the one whose metrics are closest; `undefined` if there is none. */
export function rowOfMark(
  { axes, rows: finished, unfinished = [] }: Pick<ExperimentReport, 'axes' | 'rows' | 'unfinished'>,
  { label, at, point = {} }: Mark,
): Row | undefined {
  const rows: readonly Row[] = [...finished, ...unfinished.map((run) => run.axes)];
  // A comparison of stored runs need not have all axes of each run.
  const known = axes.filter(({ name }) => Object.hasOwn(point, name));
  const ofPoint = rows.filter((row) => known.every(({ name }) => row[name] === point[name]));
  const onAxes = axes.filter((axis) => Object.hasOwn(at, axis.name) && !known.includes(axis));
  const placed = ofPoint.filter((row) => onAxes.every(({ name }) => String(row[name]) === String(at[name])));
  const named = partsOf(label).reduce<readonly Row[]>((left, part) => rowsNamed(left, axes, part), placed);
  const distance = (row: Row): number =>
    Object.entries(at).reduce((sum, [name, value]) => {
      const cell = row[name];
      if (cell === value || cell === undefined) return sum;
      if (typeof cell !== 'number' || typeof value !== 'number') return sum + 1;
      return sum + Math.abs(cell - value) / (Math.abs(cell) + Math.abs(value));
    }, 0);
  return named.reduce<Row | undefined>(
    (best, row) => (!best || distance(row) < distance(best) ? row : best),
    undefined,
  );
}

/** A part that is no axis value, such as `other plans`, leaves all rows. */
function rowsNamed(rows: readonly Row[], axes: readonly ReportColumn[], part: string): readonly Row[] {
  const words = wordsOf(part);
  const tests = [
    (name: string, value: string) => part === value || part === `${name} = ${value}`,
    // A short label leaves out the arguments that all values share.
    (_: string, value: string) => words.every((word) => wordsOf(value).includes(word)),
  ];
  for (const test of tests) {
    const found = rows.filter((row) => axes.some((axis) => test(axis.name, cellText(row, axis))));
    if (found.length > 0) return found;
  }
  return rows;
}

/** `sgd` and `lr: 0.1` for `sgd(lr: 0.1)`. */
const wordsOf = (text: string): readonly string[] => text.split(/[()]|, /).filter((word) => word !== '');
