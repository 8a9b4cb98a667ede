/**
 * The sentence of a chart that has no comparison: one of a plugin, or of a report saved up to version 0.8.0. It judges the drawn
 * points. The rules in this folder are frozen; `runtime/report/comparison` decides for all other charts.
 */

import type { Note } from '../../../api/note.ts';
import {
  type ChartModel,
  type ChartModelAxis,
  type ChartPoint,
  type ChartSeries,
  type HeatmapModel,
  SEARCH_RUNS,
  type SeriesChartModel,
  type TableSummary,
} from '../../../api/report.ts';
import type { Direction } from '../../../api/run.ts';
import { studentQuantile } from '../../../base/expr/student-quantile.ts';
import { answerNote } from '../../../base/notes/note.ts';
import { compareWithinRounding, equalWithinRounding } from '../../../base/numbers/rounding.ts';
import { formatQuantity, shownUnit } from '../../../base/units/format.ts';
import { hasPositions } from '../../drawing/chart-forms.ts';
import { drawnAxes, groupLabel } from '../../drawing/drawn-axes.ts';
import { facetsOf } from '../../drawing/facets.ts';
import { isCurveChart } from '../../drawing/is-curve.ts';
import { directionOfBest, metricDirection, SUPERLATIVES } from '../../drawing/metric-direction.ts';
import { labelledSeries } from '../../drawing/series-looks.ts';
import { looksLikeValueOf, shortLabels, valueHeadings } from '../../drawing/short-labels.ts';
import { linearScaling } from '../linear-scaling.ts';
import { bestWords, isDuration, quoted } from '../words.ts';
import { compareCurves, pointOfMean } from './best-curve.ts';
import { bestSeries } from './best-series.ts';
import { finalLead } from './final-lead.ts';
import { leaders, ranked, tieWords } from './ranking.ts';
import { winsNote } from './wins.ts';

/** With `withLead`, a series that wins everywhere is followed by the size of its lead. */
export function drawnSentence(chart: ChartModel, withLead = false): Note | undefined {
  const note = sentenceOf(chart, withLead);
  const axis = chart.kind === 'heatmap' ? chart.value : chart.y;
  // A sentence about durations names no quantity.
  return note && !isDuration(axis) ? { ...note, data: { quantity: axis.label, ...note.data } } : note;
}

function sentenceOf(chart: ChartModel, withLead: boolean): Note | undefined {
  if (chart.kind !== 'heatmap' && chart.unfinished) return undefined;
  if (chart.comparesEngines || (chart.kind === 'heatmap' && chart.facets)) return undefined;
  // Bounds cannot be ranked. The sentence of a table is about its first quantity only.
  if (chart.kind === 'heatmap' && chart.summary ? chart.summary.bounds : chart.hasBounds) return undefined;
  if (chart.kind === 'heatmap')
    return chart.summary ? bestRow(chart, chart.summary) : (byLabels(chart) ?? bestCell(chart));
  const better = chart.x.label === SEARCH_RUNS ? undefined : metricDirection(chart.y);
  if (!better || chart.contours || chart.isStacked || !hasPositions(chart.kind)) return undefined;
  const isCurve: boolean = isCurveChart(chart);
  if (chart.facets) return isCurve && !chart.isDefault ? bestInFacets(chart, chart.facets.axis, better) : undefined;
  // A sensitivity chart shows the trials of a search, whose noise is not known.
  if (chart.isDefault && chart.x.limits) return undefined;
  const series = comparedSeries(chart);
  if (isCurve) return chart.isDefault ? undefined : compareCurves(chart, series, better);
  const scaling = better === 'higher' ? linearScaling(chart, series) : undefined;
  if (scaling) return answerNote('chart/scaling', scaling);
  if (chart.unreached?.length && series.length === 1 && series[0].points.length === 1)
    return answerNote('chart/only-one', onlyOne(chart, series[0].points[0]));
  if (series.length === 1 && drawnAxes(chart).groups) return bestGroup(chart, series[0].points, better);
  if (series.length < 2) return undefined;
  const compared = transposed(chart) ?? { series, x: namedAxis(chart) };
  const sentence = bestSeries(compared.series, compared.x, better, bestWords(chart.y, better));
  const lead = withLead && finalLead(chart, series, better);
  if (!sentence || !lead) return sentence;
  const { text, data } = sentence;
  return { ...sentence, text: `${text.slice(0, -1)}: ${lead}.`, data: { ...data, withoutLead: text } };
}

/** The title of a default chart's x axis lists the axes of a tuple. */
const namedAxis = ({ x, isDefault }: SeriesChartModel): ChartModelAxis =>
  isDefault && x.title ? { ...x, label: `(${x.title})` } : x;

const hasResults = ({ role, points, endsEarly }: ChartSeries): boolean =>
  role === undefined && !endsEarly && points.length > 0;

const comparedSeries = ({ series, x }: SeriesChartModel): readonly ChartSeries[] =>
  (series.some(({ name }) => looksLikeValueOf(name, x)) ? series : labelledSeries(series)).filter(hasResults);

/** Compares the ends of the curves in each plot. */
function bestInFacets(chart: SeriesChartModel, label: string, better: Direction): Note | undefined {
  const plots = facetsOf(chart);
  const series = (plots[0]?.series ?? []).map((one, i) => ({
    ...one,
    endsEarly: undefined,
    points: plots.flatMap(
      ({
        series: {
          [i]: { last },
        },
        title,
      }) => (last ? pointOfMean(last, title) : []),
    ),
  }));
  const words = `ends with the ${SUPERLATIVES[better]} ${chart.y.label}`;
  return bestSeries(comparedSeries({ ...chart, series }), { label, unit: '', scale: 'linear' }, better, words);
}

/** With algorithms on the x axis and a series per size, the algorithms compete: the smallest size always wins. */
function transposed(chart: SeriesChartModel): Pick<SeriesChartModel, 'series' | 'x'> | undefined {
  const { groups, labelOf } = drawnAxes(chart);
  const amounts = chart.series.filter(hasResults);
  const names = amounts.map(({ name }) => /^(?:(\S+) = )?-?\d[\d.e-]*(?: \S+)?$/.exec(name));
  if (!groups || groups.length < 2 || groups.some((group) => typeof group === 'number') || names.includes(null))
    return undefined;
  const series = groups.map((group) => ({
    name: labelOf(group),
    points: amounts.flatMap(({ name, points }) =>
      points.filter(({ x }) => x === group).map((point) => ({ ...point, x: name })),
    ),
  }));
  return { series, x: { label: names[0]?.[1] ?? '', unit: '', scale: 'linear' } };
}

/** `localSgd is fastest: 31 s; sgd needs 2.8 times as long`. */
function bestGroup(chart: SeriesChartModel, points: readonly ChartPoint[], better: Direction): Note | undefined {
  const { y, x } = chart;
  const named = points.map((point) => ({ name: drawnAxes(chart).labelOf(point.x), point }));
  const [best, tied] = leaders(named, better);
  const next = tied ?? ranked(named, better)[1];
  if (!next) return undefined;
  const name = typeof best.point.x === 'number' ? `${x.label} = ${best.name}` : quoted(best.name);
  const other = typeof next.point.x === 'number' ? next.name : quoted(next.name);
  if (tied)
    return answerNote(
      'chart/tie',
      `${name} and ${other} ${tieWords(best.point, next.point)}: ${formatQuantity(best.point.y, shownUnit(y))} and ${formatQuantity(next.point.y, shownUnit(y))}.`,
    );
  const winner = typeof best.point.x === 'number' ? name : best.name;
  return answerNote(
    'chart/best',
    `${name} ${bestWords(y, better)}: ${formatQuantity(best.point.y, shownUnit(y))}; ${other} ${comparison(y, best.point.y, next.point.y)}.`,
    { winner },
  );
}

/** The others have not reached their condition, and have no time. */
const onlyOne = ({ x, y }: SeriesChartModel, point: ChartPoint): string =>
  `Only ${typeof point.x === 'number' ? `${x.label} = ${groupLabel(point.x, shownUnit(x))}` : quoted(point.x)} gets there: ${formatQuantity(point.y, shownUnit(y))}.`;

/** How much worse the second is: `needs 2.8 times as long`, `has 12 GB/s`. */
function comparison(axis: ChartModelAxis, best: number, next: number): string {
  if (!Number.isFinite(next)) return 'diverged';
  return axis.unit === 's' && best > 0
    ? `needs ${formatQuantity(next / best, '', 3)} times as long`
    : `has ${formatQuantity(next, shownUnit(axis))}`;
}

/** The outcome of a cell, as `describeOutcomes` writes it. */
const ALL_DIVERGED = /^(?:(\d+) of \1 )?diverged$/;

/** Compares the rows of a summary table, with the 95 % confidence intervals of their means. */
function bestRow(
  { x, y, value, cells, title }: HeatmapModel,
  { best, deviations, groups, outcomes, isStatistic, nSeeds = 2 }: TableSummary,
): Note | undefined {
  // Without a spread, a difference between medians may be noise.
  if (best === 'none' || isStatistic) return undefined;
  const better = directionOfBest(best);
  const worst = better === 'lower' ? Number.POSITIVE_INFINITY : Number.NEGATIVE_INFINITY;
  const factor = nSeeds > 1 ? studentQuantile(nSeeds - 1) / Math.sqrt(nSeeds) : 0;
  const series = valueHeadings(y, y.values).map((name, r) => ({
    name,
    points: cells[r].flatMap((mean, c) => {
      const half = factor * (deviations[r]?.[c] ?? 0);
      if (mean !== null) return [{ x: x.values[c], y: mean, low: mean - half, high: mean + half }];
      // A row whose runs all diverged loses against any row that has a value.
      const hasRival = cells.some((row, other) => row[c] !== null && groups?.[other] === groups?.[r]);
      return hasRival && ALL_DIVERGED.test(outcomes?.[r]?.[c] ?? '') ? [{ x: x.values[c], y: worst }] : [];
    }),
  }));
  if (series.filter(({ points }) => points.length > 0).length < 2) return undefined;
  // A bold mean can be within the noise.
  const plain = bestWords(value, better);
  const hasSpread = deviations.flat().some(Boolean);
  const words = hasSpread ? plain.replace(/^is /, 'is clearly ').replace(/^has /, 'clearly has ') : plain;
  const winner = (rows: readonly ChartSeries[], along: ChartModelAxis, plural?: string): Note =>
    bestSeries(rows, along, better, words, plural) ??
    winsNote(`No ${y.label} ${hasSpread ? words : `alone ${words}`} at any ${along.label}.`, along);
  if (groups)
    return winner(acrossGroups(series, y.values, groups), { label: 'setting', unit: '', scale: 'linear' }, 'settings');
  if (x.values.length > 1) return winner(series, x);
  const points = series.flatMap((row) => row.points.map((point) => ({ ...point, x: row.name })));
  return bestGroup({ kind: 'bar', title, x: y, y: value, series: [{ name: '', points }] }, points, better);
}

/** Joins the rows that differ only in their group, with which their names end. */
function acrossGroups(
  rows: readonly ChartSeries[],
  names: readonly (number | string)[],
  groups: readonly string[],
): readonly ChartSeries[] {
  const joined = new Map<string, ChartPoint[]>();
  for (const [r, { points }] of rows.entries()) {
    const name = String(names[r]).slice(0, -`, ${groups[r]}`.length);
    joined.set(name, [
      ...(joined.get(name) ?? []),
      ...points.map((point) => ({ ...point, x: `${point.x}, ${groups[r]}` })),
    ]);
  }
  return [...joined].map(([name, points]) => ({ name, points }));
}

/** If one axis has labels, they are compared at each value of the other, as the lines of a chart are. */
function byLabels({ x, y, value, cells }: HeatmapModel): Note | undefined {
  const better = metricDirection(value);
  const [ofX, ofY] = [x, y].map(({ values }) => values.every((at) => typeof at === 'string'));
  if (!better || ofX === ofY) return undefined;
  const [names, along] = ofX ? [x, y] : [y, x];
  const series = shortLabels(names.values.map(String)).map((name, i) => ({
    name,
    points: along.values.flatMap((at, k) => {
      const cell = ofX ? cells[k][i] : cells[i][k];
      return cell === null ? [] : [{ x: at, y: cell }];
    }),
  }));
  return bestSeries(series, along, better, bestWords(value, better));
}

/** `The lowest loss, 0.12, is at lr = 0.1, momentum = 0.9`. */
function bestCell({ x, y, value, cells }: HeatmapModel): Note | undefined {
  const better = metricDirection(value);
  if (!better) return undefined;
  let best: { readonly cell: number; readonly row: number; readonly column: number } | undefined;
  cells.forEach((row, r) => {
    row.forEach((cell, column) => {
      if (cell !== null && (!best || (better === 'lower' ? -1 : 1) * compareWithinRounding(cell, best.cell) > 0))
        best = { cell, row: r, column };
    });
  });
  const known = cells.flat().filter((cell) => cell !== null);
  if (!best || known.length < 2) return undefined;
  const at = (axis: HeatmapModel['x'], i: number) => `${axis.label} = ${groupLabel(axis.values[i], shownUnit(axis))}`;
  const { cell: bestValue } = best;
  const nOthers = known.filter((cell) => equalWithinRounding(cell, bestValue)).length - 1;
  if (nOthers === cells.flat().length - 1)
    return answerNote(
      'chart/tie',
      `The ${value.label} is ${formatQuantity(bestValue, shownUnit(value))} in all ${known.length} cells.`,
    );
  const others = nOthers > 0 ? `, and in ${nOthers} more ${nOthers === 1 ? 'cell' : 'cells'}` : '';
  return answerNote(
    'chart/best-cell',
    `The ${SUPERLATIVES[better]} ${value.label}, ${formatQuantity(best.cell, shownUnit(value))}, is at ${at(x, best.column)}, ${at(y, best.row)}${others}.`,
  );
}
