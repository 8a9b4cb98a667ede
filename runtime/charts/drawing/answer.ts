/**
 * Says in one sentence what a chart shows: which series is best, up to where, and by how much. Computed from the drawn
 * points alone, so that panel, pages and terminal say the same.
 */

import {
  type ChartModel,
  type ChartModelAxis,
  type ChartPoint,
  type HeatmapModel,
  SEARCH_RUNS,
  type SeriesChartModel,
} from '../../api/report.ts';
import { CLOCKS } from '../../api/training.ts';
import { formatQuantity, shownUnit } from '../../base/units/format.ts';
import { FORMS, hasPositions } from './chart-forms.ts';
import { drawnAxes, groupLabel } from './drawn-axes.ts';
import { labelledSeries } from './series-looks.ts';
import { shortLabels } from './short-labels.ts';

/** Differences below this fraction are no difference. */
const EQUAL = 0.01;
/** A curve stays at a level if it does not rise above it by more than this fraction. */
const STAYS = 0.1;
/** Sentences with more ranges are hard to read. */
const MOST_RANGES = 3;
/** Metrics without a unit that have the same meaning in all problems. Times should be low, and bandwidths high. */
const LOW = /^(test|own|worstOwn)?loss$|^error$|Error$|^distance$|^cost$|^regret$|^suboptimality$/i;
const HIGH = /accuracy$|^efficiency$|^speedup$/i;

type Goal = 'low' | 'high';

/** Absent if there is nothing to compare, or if neither low nor high values are better. */
export function answerOf(chart: ChartModel): string | undefined {
  if (chart.kind !== 'heatmap' && chart.unfinished) return undefined;
  if (chart.kind === 'heatmap') return byLabels(chart) ?? bestCell(chart);
  const goal = chart.x.label === SEARCH_RUNS ? undefined : goalOf(chart.y);
  if (!goal || chart.contours || chart.isStacked || !hasPositions(chart.kind)) return undefined;
  const series = labelledSeries(chart.series).filter(({ role, points }) => role === undefined && points.length > 0);
  if (
    FORMS[chart.kind].isConnected === true &&
    goal === 'low' &&
    (chart.x.label === 'step' || CLOCKS.some((name) => name === chart.x.label))
  )
    return chart.isDefault ? undefined : firstToReach(chart, series);
  const { groups } = drawnAxes(chart);
  if (chart.unreached?.length && series.length === 1 && series[0].points.length === 1)
    return onlyOne(chart, series[0].points[0]);
  if (series.length === 1 && groups) return bestGroup(chart, series[0].points, goal);
  return series.length > 1 ? bestSeries(chart, series, goal) : undefined;
}

/**
 * The sentence of a chart below the answer of its experiment; absent if that says the same. The answer knows exactly
 * when runs have reached their target, and a chart only at its samples.
 */
export function answerBelow(chart: ChartModel, above = ''): string | undefined {
  const own = answerOf(chart);
  const isOfArrival = (text: string): boolean => text.includes(levelText(chart.y.label, ''));
  return own === undefined || above.includes(own) || (isOfArrival(own) && isOfArrival(above)) ? undefined : own;
}

/** A level that runs reach: `a loss of 0.4`. Answers that name a level of one metric say the same. */
export const levelText = (metric: string, value: string): string =>
  `${/^[aeio]/.test(metric) ? 'an' : 'a'} ${metric} of ${value}`;

/** Whether low or high values of a figure are better, if that is known. */
export function goalOf({ label, unit }: Pick<ChartModelAxis, 'label' | 'unit'>): Goal | undefined {
  if (unit === 's' || LOW.test(label)) return 'low';
  return unit === 'B/s' || HIGH.test(label) ? 'high' : undefined;
}

/** `is fastest`, `has the lowest loss`. */
function bestWords({ label, unit }: ChartModelAxis, goal: Goal): string {
  return unit === 's' && /time|clock/i.test(label) ? 'is fastest' : `has the ${goal}est ${label}`;
}

const quoted = (name: string): string => `\`${name}\``;
const isBetter = (a: number, b: number, goal: Goal): boolean => (goal === 'low' ? a < b : a > b);
const areEqual = (a: number, b: number): boolean => Math.abs(a - b) <= EQUAL * Math.max(Math.abs(a), Math.abs(b));
/** Whether the error bands of two points overlap. */
const overlap = (a: ChartPoint, b: ChartPoint): boolean =>
  a.low !== undefined && b.low !== undefined && a.low <= (b.high ?? b.y) && b.low <= (a.high ?? a.y);

type Named = { readonly name: string; readonly point: ChartPoint };

function sorted(all: readonly Named[], goal: Goal): readonly Named[] {
  return all.toSorted((a, b) => (goal === 'low' ? a.point.y - b.point.y : b.point.y - a.point.y));
}

/** `localSgd is fastest: 31 s; sgd needs 2.8 times as long`. */
function bestGroup(chart: SeriesChartModel, points: readonly ChartPoint[], goal: Goal): string | undefined {
  const { y, x } = chart;
  const [best, next] = sorted(
    points.map((point) => ({ name: drawnAxes(chart).labelOf(point.x), point })),
    goal,
  );
  if (!next) return undefined;
  const name = typeof best.point.x === 'number' ? `${x.label} = ${best.name}` : quoted(best.name);
  const other = typeof next.point.x === 'number' ? next.name : quoted(next.name);
  if (areEqual(best.point.y, next.point.y) || overlap(best.point, next.point))
    return `${name} and ${other} do not differ clearly: ${formatQuantity(best.point.y, shownUnit(y))} and ${formatQuantity(next.point.y, shownUnit(y))}.`;
  return `${name} ${bestWords(y, goal)}: ${formatQuantity(best.point.y, shownUnit(y))}; ${other} ${comparison(y, best.point.y, next.point.y)}.`;
}

/** The others have not reached their condition, and have no time. */
const onlyOne = ({ x, y }: SeriesChartModel, point: ChartPoint): string =>
  `Only ${typeof point.x === 'number' ? `${x.label} = ${groupLabel(point.x, shownUnit(x))}` : quoted(point.x)} gets there: ${formatQuantity(point.y, shownUnit(y))}.`;

/** How much worse the second is: `needs 2.8 times as long`, `has 12 GB/s`. */
function comparison(axis: ChartModelAxis, best: number, next: number): string {
  return axis.unit === 's' && best > 0
    ? `needs ${formatQuantity(next / best, '', 3)} times as long`
    : `has ${formatQuantity(next, shownUnit(axis))}`;
}

interface Range {
  readonly name: string;
  last: number | string;
  n: number;
}

/** `multitree is fastest up to 4 MiB, then nccl`. */
function bestSeries(chart: SeriesChartModel, series: SeriesChartModel['series'], goal: Goal): string | undefined {
  const { x, y } = chart;
  const at = new Map<number | string, Named[]>();
  for (const { name, points } of series)
    for (const point of points) at.set(point.x, [...(at.get(point.x) ?? []), { name, point }]);
  const places = [...at.keys()].filter((place) => at.get(place)!.length > 1);
  if (places.every((place) => typeof place === 'number')) places.sort((a, b) => a - b);
  const ranges: Range[] = [];
  for (const place of places) {
    const here = sorted(at.get(place)!, goal);
    const before = ranges.at(-1);
    // Whoever was best stays so until another is clearly better.
    const stays = before && here.find(({ name }) => name === before.name);
    if (before && stays && (areEqual(stays.point.y, here[0].point.y) || overlap(stays.point, here[0].point))) {
      before.last = place;
      before.n++;
    } else ranges.push({ name: here[0].name, last: place, n: 1 });
  }
  const [first, ...others] = ranges;
  if (!first) return undefined;
  const words = bestWords(y, goal);
  const all = places.length;
  if (others.length === 0) {
    const isTied = places.every((place) => {
      const [best, next] = sorted(at.get(place)!, goal);
      return areEqual(best.point.y, next.point.y) || overlap(best.point, next.point);
    });
    if (isTied) return undefined;
    return all === 1 ? `${quoted(first.name)} ${words}.` : `${quoted(first.name)} ${words} at every ${x.label}.`;
  }
  if (ranges.length > MOST_RANGES || typeof first.last === 'string') {
    const counts = new Map<string, number>();
    for (const { name, n } of ranges) counts.set(name, (counts.get(name) ?? 0) + n);
    const [[name, n]] = [...counts].sort(([, a], [, b]) => b - a);
    return `${quoted(name)} ${words} at ${n} of ${all} values of ${x.label}.`;
  }
  const upTo = ({ last }: Range) => `up to ${x.unit === '' ? `${x.label} = ` : ''}${groupLabel(last, shownUnit(x))}`;
  const middle = others.slice(0, -1).map((range) => `, ${quoted(range.name)} ${upTo(range)}`);
  return `${quoted(first.name)} ${words} ${upTo(first)}${middle.join('')}, then ${quoted(ranges[ranges.length - 1].name)}.`;
}

/**
 * `localSgd reaches a loss of 0.4 first, after 31 s; sgd needs 2.8 times as long`. The value is the lowest that all
 * have reached. If the first only dips to it, the last values are compared instead.
 */
function firstToReach(chart: SeriesChartModel, series: SeriesChartModel['series']): string | undefined {
  const { x, y } = chart;
  if (series.length < 2 || !series.every(({ points }) => points.every((point) => typeof point.x === 'number')))
    return undefined;
  const lowest = series.map(({ points }) =>
    points.reduce((least, point) => Math.min(least, point.y), Number.POSITIVE_INFINITY),
  );
  const target = Number(lowest.reduce((a, b) => Math.max(a, b)).toPrecision(3));
  const isReached = (value: number) => value <= target || areEqual(value, target);
  const arrivals = series.map(({ name, points }) => ({ name, point: points.find((point) => isReached(point.y))! }));
  const times = arrivals.map(({ name, point }) => ({ name, time: point.x as number })).sort((a, b) => a.time - b.time);
  const [first, next] = times;
  // All of them begin there.
  if (first.time === 0 || areEqual(first.time, next.time)) return undefined;
  const { points } = series.find(({ name }) => name === first.name)!;
  const lastAbove = points.findLastIndex((point) => point.y > target + STAYS * Math.abs(target));
  const staysFrom = points[lastAbove + 1]?.x as number | undefined;
  if (staysFrom === undefined || staysFrom >= next.time) return lowestAtEnd(chart, series);
  const after =
    x.unit === ''
      ? `${formatQuantity(first.time, '')} ${x.label === 'step' ? 'steps' : `of ${x.label}`}`
      : formatQuantity(first.time, shownUnit(x));
  const ratio = formatQuantity(next.time / first.time, '', 3);
  const value = formatQuantity(target, shownUnit(y));
  return `${quoted(first.name)} reaches ${levelText(y.label, value)} first, after ${after}; ${quoted(next.name)} needs ${ratio} times as long.`;
}

/** `sgd ends with the lowest loss, 0.008; adam has 0.02`. */
function lowestAtEnd({ y }: SeriesChartModel, series: SeriesChartModel['series']): string {
  const [best, next] = sorted(
    series.map(({ name, points }) => ({ name, point: points[points.length - 1] })),
    'low',
  );
  const [lowest, other] = [best, next].map(({ point }) => formatQuantity(point.y, shownUnit(y), 3));
  const unclear = areEqual(best.point.y, next.point.y) || overlap(best.point, next.point);
  return `${quoted(best.name)} ends with the lowest ${y.label}, ${lowest}; ${quoted(next.name)} has ${other}${unclear ? ', which is within the noise' : ''}.`;
}

/** If one axis has labels, they are compared at each value of the other, as the lines of a chart are. */
function byLabels({ x, y, value, cells, title }: HeatmapModel): string | undefined {
  const goal = goalOf(value);
  const [ofX, ofY] = [x, y].map(({ values }) => values.every((at) => typeof at === 'string'));
  if (!goal || ofX === ofY) return undefined;
  const [names, along] = ofX ? [x, y] : [y, x];
  const series = shortLabels(names.values.map(String)).map((name, i) => ({
    name,
    points: along.values.flatMap((at, k) => {
      const cell = ofX ? cells[k][i] : cells[i][k];
      return cell === null ? [] : [{ x: at, y: cell }];
    }),
  }));
  return bestSeries({ kind: 'line', title, x: along, y: value, series }, series, goal);
}

/** `The lowest loss, 0.12, is at lr = 0.1, momentum = 0.9`. */
function bestCell({ x, y, value, cells }: HeatmapModel): string | undefined {
  const goal = goalOf(value);
  if (!goal) return undefined;
  let best: { readonly cell: number; readonly row: number; readonly column: number } | undefined;
  cells.forEach((row, r) => {
    row.forEach((cell, column) => {
      if (cell !== null && (!best || isBetter(cell, best.cell, goal))) best = { cell, row: r, column };
    });
  });
  if (!best || cells.flat().filter((cell) => cell !== null).length < 2) return undefined;
  const at = (axis: HeatmapModel['x'], i: number) => `${axis.label} = ${groupLabel(axis.values[i], shownUnit(axis))}`;
  return `The ${goal}est ${value.label}, ${formatQuantity(best.cell, shownUnit(value))}, is at ${at(x, best.column)}, ${at(y, best.row)}.`;
}
