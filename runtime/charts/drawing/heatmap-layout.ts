/** Computes the positions of all parts of a heatmap in px, for the screen, saved images, pointer and keyboard. */

import type { HeatmapModel } from '../../api/report.ts';
import { shownValue } from '../../base/expr/shown-value.ts';
import { distinctLabels } from '../../base/units/distinct-digits.ts';
import { shownUnit } from '../../base/units/format.ts';
import type { Rectangle } from './shape.ts';

export interface Tick {
  readonly label: string;
  /** Centre of the column or row. */
  readonly at: number;
}

export interface HeatmapLayout {
  readonly width: number;
  readonly height: number;
  readonly plot: Rectangle;
  readonly bar: Rectangle;
  /** Ticks whose labels do not overlap. */
  readonly xTicks: readonly Tick[];
  readonly yTicks: readonly Tick[];
  /** Largest number of ticks on the colour bar. */
  readonly nBarTicks: number;
  /** The rectangle of a cell; adjacent cells share an edge. */
  cell(row: number, column: number): Rectangle;
  /** The cell at a point; `undefined` outside the plot. */
  cellAt(x: number, y: number): { readonly row: number; readonly column: number } | undefined;
  /** Numbers ascend upwards as in a chart, labels go down as in a table. */
  readonly upwards: boolean;
}

export interface LayoutOptions {
  readonly width: number;
  readonly fontSize: number;
  /** Labels of the colour bar, to measure their width. Without them, no room is left for a bar. */
  readonly barLabels?: readonly string[];
  /** Width of a text in px. */
  measure(text: string): number;
}

const CELL_HEIGHT = { least: 14, most: 46 } as const;
const PLOT_HEIGHT = { least: 120, most: 460 } as const;
const BAR = { width: 14, gap: 26 } as const;
const TICK_GAP = 8;

export function heatmapLayout({ x, y }: Pick<HeatmapModel, 'x' | 'y'>, options: LayoutOptions): HeatmapLayout {
  const { width, fontSize, measure } = options;
  const line = Math.round(fontSize * 1.5);
  const xLabels = distinctLabels(
    x.values.map((one) => shownValue(one, x)),
    shownUnit(x),
  );
  const yLabels = distinctLabels(
    y.values.map((one) => shownValue(one, y)),
    shownUnit(y),
  );
  const widest = (labels: readonly string[]) => labels.reduce((most, label) => Math.max(most, measure(label)), 0);

  const left = Math.ceil(widest(yLabels) + TICK_GAP + 6);
  const right = options.barLabels ? barRoom(options.barLabels, measure) : 0;
  const plotWidth = Math.max(40, width - left - right);
  const nColumns = Math.max(1, x.values.length);
  const nRows = Math.max(1, y.values.length);
  // Wide cells may be flat, within limits.
  const cellHeight = Math.min(CELL_HEIGHT.most, Math.max(CELL_HEIGHT.least, (plotWidth / nColumns) * 0.75));
  const plotHeight = Math.round(Math.min(PLOT_HEIGHT.most, Math.max(PLOT_HEIGHT.least, nRows * cellHeight)));
  const plot = { x: left, y: Math.ceil(fontSize / 2), width: plotWidth, height: plotHeight };

  const upwards = y.values.every((value) => typeof value === 'number');
  // Edges are rounded to whole pixels, so cells can differ in size by one.
  const columnEdge = (column: number) => plot.x + Math.round((column * plot.width) / nColumns);
  const rowEdge = (place: number) => plot.y + Math.round((place * plot.height) / nRows);
  const drawnRow = (row: number) => (upwards ? nRows - 1 - row : row);
  const cell = (row: number, column: number): Rectangle => {
    const [from, to] = [columnEdge(column), columnEdge(column + 1)];
    const [top, bottom] = [rowEdge(drawnRow(row)), rowEdge(drawnRow(row) + 1)];
    return { x: from, y: top, width: to - from, height: bottom - top };
  };
  const middle = (from: number, length: number) => from + length / 2;

  return {
    width,
    height: plot.y + plot.height + TICK_GAP + line + 2,
    plot,
    bar: { x: plot.x + plot.width + BAR.gap, y: plot.y, width: BAR.width, height: plot.height },
    xTicks: everyNth(xLabels, (widest(xLabels) + 12) / (plot.width / nColumns)).map(({ label, index }) => ({
      label,
      at: middle(cell(0, index).x, cell(0, index).width),
    })),
    yTicks: everyNth(yLabels, (fontSize * 1.3) / (plot.height / nRows)).map(({ label, index }) => ({
      label,
      at: middle(cell(index, 0).y, cell(index, 0).height),
    })),
    nBarTicks: Math.max(3, Math.floor(plot.height / 44)),
    cell,
    upwards,
    cellAt(pointX, pointY) {
      const column = indexBetween(pointX, nColumns, columnEdge);
      const place = indexBetween(pointY, nRows, rowEdge);
      return column === undefined || place === undefined ? undefined : { row: drawnRow(place), column };
    },
  };
}

/** px that the colour bar and its labels need beside the plot. */
export const barRoom = (labels: readonly string[], measure: LayoutOptions['measure']): number =>
  Math.ceil(BAR.gap + BAR.width + TICK_GAP + Math.max(0, ...labels.map((label) => measure(label))) + 6);

/** `room` is the number of cells that a label covers. */
function everyNth(labels: readonly string[], room: number): { label: string; index: number }[] {
  const stride = Math.max(1, Math.ceil(room));
  return labels.map((label, index) => ({ label, index })).filter(({ index }) => index % stride === 0);
}

function indexBetween(at: number, n: number, edge: (index: number) => number): number | undefined {
  if (at < edge(0) || at >= edge(n)) return undefined;
  // Off by one at most, because edges are rounded.
  const guess = Math.min(n - 1, Math.floor(((at - edge(0)) / (edge(n) - edge(0))) * n));
  if (at < edge(guess)) return guess - 1;
  return at >= edge(guess + 1) ? guess + 1 : guess;
}
