/** Counts the values of a chart that are not drawn at their usual position. Its note is written from these counts. */
import type { ChartModel, ChartModelAxis, ChartPoint, SeriesChartModel } from '../../api/report.ts';
import { withinLimits } from './axis-limits.ts';
import { allCells } from './colour-scale.ts';
import { drawnAxes } from './drawn-axes.ts';
import { facetsOf } from './facets.ts';
import { isDrawn, isOmitted } from './log-scale.ts';

export interface ValueCounts {
  /** Zeros at the lower end of each logarithmic scale. */
  readonly nZeros: Readonly<Record<'x' | 'y' | 'value', number>>;
  /** Points and cells that are left out because of a negative value. */
  readonly nNegative: number;
}

/** A grid has the sums of its plots. */
export function valueCounts(model: ChartModel): ValueCounts {
  if (model.kind === 'heatmap') return countColours(allCells(model).flat(), model.value);
  // Spares most charts a second layout of their axes.
  const mayCount = (point: ChartPoint): boolean => point.y <= 0 || (model.x.scale === 'log' && Number(point.x) <= 0);
  if (!model.contours && !model.series.some(({ points }) => points.some(mayCount))) return countColours([], model.y);
  const plots = facetsOf(model).map(withinLimits).map(countPlot);
  const sum = (count: (plot: ValueCounts) => number): number => plots.reduce((n, plot) => n + count(plot), 0);
  const zerosOn = (axis: keyof ValueCounts['nZeros']): number => sum(({ nZeros }) => nZeros[axis]);
  return {
    nZeros: { x: zerosOn('x'), y: zerosOn('y'), value: zerosOn('value') },
    nNegative: sum((plot) => plot.nNegative),
  };
}

function countColours(cells: readonly (number | null)[], axis: Pick<ChartModelAxis, 'scale'>): ValueCounts {
  return {
    nZeros: { x: 0, y: 0, value: axis.scale === 'log' ? cells.filter((cell) => cell === 0).length : 0 },
    nNegative: cells.filter((cell) => cell !== null && isOmitted(cell, axis)).length,
  };
}

function countPlot(plot: SeriesChartModel): ValueCounts {
  const { series, contours, isStacked } = plot;
  const { zero } = drawnAxes(plot);
  const grid = contours?.heights?.map(([x, y, height]) => ({ x, y, height })) ?? [];
  // Smoothing repeats each curve in the role of an earlier run.
  const points = [...series.flatMap((one) => (one.role === 'earlier' ? [] : one.points)), ...grid];
  const isShown = (point: ChartPoint): boolean => isDrawn(point, plot) && !(isStacked && point.y < 0);
  const drawn = points.filter(isShown);
  const zerosOn = (axis: 'x' | 'y'): number => (zero[axis] ? drawn.filter((point) => point[axis] === 0).length : 0);
  const colours = countColours(
    grid.filter(isShown).map(({ height }) => height),
    contours?.value ?? { scale: 'linear' },
  );
  return {
    nZeros: { ...colours.nZeros, x: zerosOn('x'), y: zerosOn('y') },
    nNegative: points.length - drawn.length + colours.nNegative,
  };
}
