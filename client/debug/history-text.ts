/** A variable of a body over the steps: as the text of a hover with a small curve, and as a chart. */
import type { ValueHistory } from '../../runtime/api/point-details.ts';
import type { ChartPoint, SeriesChartModel } from '../../runtime/api/report.ts';
import { numberText } from '../../runtime/bodies/watch/describe-value.ts';

/** px */
const [WIDTH, HEIGHT] = [320, 56];
/** Readable on light and dark themes. */
const COLOR = '#3794ff';
/** Shares of the run at which the table has a column. */
const COLUMNS = [0, 0.02, 0.1, 0.5, 1];

export const labelOf = ({ name, isNorm }: ValueHistory): string => (isNorm ? `norm(${name})` : name);

/** Bodies number their steps from 0, while all charts count finished steps. */
const afterStep = (point: ChartPoint): ChartPoint => ({ ...point, x: Number(point.x) + 1 });

const endsOf = (points: readonly ChartPoint[]): readonly number[] =>
  points.flatMap(({ y, low = y, high = y }) => [low, high]);

/** A first value of 0, as states have, does not rule out a logarithmic scale. */
function isLogarithmic(points: readonly ChartPoint[]): boolean {
  const later = endsOf(points.slice(1));
  return later.length > 0 && Math.min(...later) > 0 && Math.max(...later) > 30 * Math.min(...later);
}

const drawable = (points: readonly ChartPoint[], isLog: boolean): readonly ChartPoint[] =>
  isLog ? points.filter(({ y, low = y }) => low > 0) : points;

function curveOf(all: readonly ChartPoint[]): string {
  const isLog = isLogarithmic(all);
  const [points, scaled] = [drawable(all, isLog), isLog ? Math.log : Number];
  const ends = endsOf(points).map((value) => scaled(value));
  const [least, most, last] = [Math.min(...ends), Math.max(...ends), Number(points.at(-1)?.x) || 1];
  const place = (x: ChartPoint['x'], y: number): string => {
    const share = most > least ? (scaled(y) - least) / (most - least) : 0.5;
    return `${((Number(x) / last) * WIDTH).toFixed(1)},${(HEIGHT - 2 - share * (HEIGHT - 4)).toFixed(1)}`;
  };
  const band = [
    ...points.map(({ x, y, high = y }) => place(x, high)),
    ...points.map(({ x, y, low = y }) => place(x, low)).reverse(),
  ];
  const line = points.map(({ x, y }) => place(x, y));
  const shapes = `<polygon points="${band.join(' ')}" fill="${COLOR}" opacity="0.25"/><polyline points="${line.join(' ')}" fill="none" stroke="${COLOR}" stroke-width="1.5"/>`;
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${WIDTH}" height="${HEIGHT}">${shapes}</svg>`;
}

/** Markdown. `link` opens the chart. */
export function historyText(history: ValueHistory, where: string, link: string): string {
  const { points } = history;
  const shown = [...new Set(COLUMNS.map((share) => points[Math.round(share * (points.length - 1))]))];
  const differs = points.some(({ low }) => low !== undefined);
  // A hover draws its tables without padding.
  const row = (name: string, cells: readonly unknown[]): string => `| ${[name, ...cells].join(' | &emsp;')} |`;
  const numbers = (name: string, pick: (point: ChartPoint) => number | undefined): string =>
    row(
      name,
      shown.map((one) => numberText(pick(one) ?? one.y, 3)),
    );
  const table = [
    row(
      'finished steps',
      shown.map((point) => afterStep(point).x),
    ),
    `| :-- |${' --: |'.repeat(shown.length)}`,
    numbers(differs ? 'mean of workers' : 'value', ({ y }) => y),
    ...(differs ? [numbers('lowest', ({ low }) => low), numbers('highest', ({ high }) => high)] : []),
  ];
  const scale = isLogarithmic(points) ? ', log scale' : '';
  return [
    `[Open chart](${link}) · \`${labelOf(history)}\` in the last run of \`${where.replaceAll('`', "'")}\`${scale}`,
    `[![Curve over the steps](data:image/svg+xml;base64,${btoa(curveOf(points))})](${link})`,
    table.join('\n'),
  ].join('\n\n');
}

export function historyChart(history: ValueHistory): SeriesChartModel {
  const [label, isLog] = [labelOf(history), isLogarithmic(history.points)];
  const series = history.workers ?? [{ name: label, points: history.points }];
  return {
    kind: 'line',
    title: `${label} over steps`,
    x: { label: 'step', unit: '', scale: 'linear' },
    y: { label, unit: '', scale: isLog ? 'log' : 'linear' },
    series: series.map(({ name, points }) => ({ name, points: drawable(points, isLog).map(afterStep) })),
  };
}
