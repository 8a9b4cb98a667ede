/** Builds charts as data: evaluates the figures of a chart and passes them to its kind, which arranges them. */

import type {
  AxisInfo,
  ChartData,
  ChartDescriptor,
  ChartValue,
  FigureInfo,
  ListedFigure,
  SampleGroup,
} from '../api/chart.ts';
import type { MeasuredRow } from '../api/measurement.ts';
import type { Chart, ChartArg, Experiment, Figure } from '../api/plan.ts';
import type { ChartModel, ChartModelAxis, HeatmapModel, SeriesChartModel, TableSummary } from '../api/report.ts';
import type { ChartRecord } from '../api/run.ts';
import { toAxisValue } from '../base/expr/axis-values.ts';
import { extent } from '../base/numbers/extent.ts';
import { textsOf } from '../charts/build/params.ts';
import { chartPlace } from '../charts/build/series.ts';
import { joinTables, orderedHeadings } from '../charts/build/summary.ts';
import { joinFacets } from '../charts/drawing/facets.ts';
import { goalOf } from '../charts/drawing/metric-goal.ts';
import { valueHeadings } from '../charts/drawing/short-labels.ts';
import { COLUMN_WIDTHS } from '../charts/files/figure-size.ts';
import { networkDetail } from '../charts/network/network-detail.ts';
import { CHART_KINDS } from '../plugins/chart-kinds.ts';
import { withBandLimits } from './band-limits.ts';
import { distinguishingAxes, type Group, groupsOf, PLACE } from './chart-groups.ts';
import { networksIn, noteOnBisection, withNetworkColumns } from './chart-networks.ts';
import { type SampledOver, sampledOver, samplesOf, withStoredCurves } from './chart-samples.ts';
import type { CurveFacts } from './curves/curve-samples.ts';
import { withCurveSummaries } from './curves/curve-summaries.ts';
import { noteOnCallsWithoutCurve } from './curves/curves-of-calls.ts';
import { withNote } from './empty-note.ts';
import { withEngines } from './engines/engine-marks.ts';
import { figureCaption } from './figure-caption.ts';
import { incompleteRuns } from './incomplete-runs.ts';
import { labelMixedPositions } from './label-mixed-positions.ts';
import { measuredGroups } from './measured.ts';
import { countMissing, withGaps } from './missing-values.ts';
import { type Asked, askedFor } from './point-samples.ts';
import { axisValueAt, type Results } from './results.ts';
import { NOTE_ON_ROUGH_LINE } from './rough-values.ts';
import { endsEarly } from './statistics/outcomes.ts';
import { isCostUnderBudget } from './training-target.ts';
import { withUnreached } from './unreached-marks.ts';

/** `place` is the index of the chart in the experiment. */
export function createChart(chart: Chart, place: number, results: Results, experiment: Experiment): ChartModel {
  const kind = builtInKind(chart);
  if (!kind) return fromOutside(chart, results.charts.get(place));
  const pointsRead = new Set<number>();
  const { value } = chart.args;
  const values = chartValues(chart, results);
  const siblings = value?.is === 'figures' ? value.figures : [];
  const curves = new Map<SampleGroup, CurveFacts>();
  const groups: SampleGroup[] = [];
  const dataOf: DataOf = (own, shown) => {
    const data = chartData(own, kind, shown, experiment, { pointsRead, siblings, curves });
    groups.push(...data.groups);
    return { data, facts: data.groups.map((group) => curves.get(group)) };
  };
  const build = (own: Chart): ChartModel => modelOf(withoutBestCost(own, experiment, results), kind, results, dataOf);
  const model =
    siblings.length > 0
      ? joinTables(
          siblings.map((figure, i) =>
            build({
              ...chart,
              args: {
                ...chart.args,
                value: { is: 'figure', figure },
                valueTitle: { is: 'value', value: textsOf(values.valueTitle)[i] ?? '' },
              },
            }),
          ),
        )
      : build(chart);
  const ofRuns = model.incomplete ?? incompleteRuns(pointsRead, results, model)?.incomplete;
  const ofBounds = noteOnBisection(chart, results, experiment);
  const ofSamples = [...curves.values()].some(({ isRough }) => isRough) && NOTE_ON_ROUGH_LINE;
  const incomplete = [ofRuns, ofBounds, ofSamples, noteOnCallsWithoutCurve(chart, results, experiment)]
    .filter(Boolean)
    .join(' ');
  const caption =
    typeof values.caption === 'string'
      ? values.caption
      : (model.kind !== 'heatmap' &&
          figureCaption(model, { groups, curves, pointsRead, band: values.band }, results)) ||
        undefined;
  const isCounted =
    model.kind !== 'heatmap' && !model.note && curves.size === 0 && results.nFinished === results.finished.length;
  const nMissing = isCounted ? countMissing(groups) : 0;
  const annotated: ChartModel = {
    ...withBandLimits(model, chart, groups, results),
    ...(caption !== undefined && { caption }),
    ...(incomplete && { incomplete }),
    ...(nMissing > 0 && { nMissing }),
    ...(ofBounds && { hasBounds: true }),
  };
  return asFigure(withEngines(annotated, chart, results, experiment), values);
}

function withoutBestCost(chart: Chart, experiment: Experiment, results: Results): Chart {
  const { best, value } = chart.args;
  const isAuto = best?.is === 'value' && best.value === 'auto';
  if (!isAuto || value?.is !== 'figure' || !isCostUnderBudget(value.figure.expr, experiment, results)) return chart;
  return { ...chart, args: { ...chart.args, best: { is: 'value', value: 'none' } } };
}

interface PlotData {
  readonly data: ChartData;
  /** For each group that is a curve. */
  readonly facts: readonly (CurveFacts | undefined)[];
}

type DataOf = (chart: Chart, results: Results) => PlotData;

function modelOf(chart: Chart, kind: ChartDescriptor, results: Results, dataOf: DataOf): ChartModel {
  const { facet, ...args } = chart.args;
  const values = chartValues(chart, results);
  if (facet?.is !== 'axis') return plotOf(kind, values, dataOf(chart, results), results, true);
  const facets = facetsOver(facet.name, results).map((one) => ({
    ...one,
    ...dataOf({ ...chart, args }, one.results),
  }));
  // Automatic scales are the same in all plots.
  const whole = kind.build(values as never, {
    ...facets[0].data,
    groups: facets.flatMap(({ data }) => data.groups),
  });
  if (whole.kind === 'heatmap') {
    const plots = facets.map(({ title, value, data }) => ({
      title,
      value,
      cells: (kind.build(values as never, data) as HeatmapModel).cells,
    }));
    return { ...whole, facets: { axis: facet.name, plots } };
  }
  const scaled = { ...values, xScale: whole.x.scale, yScale: whole.y.scale };
  const plots = facets.map(({ value, title, data, facts }) => ({
    value,
    model: plotOf(kind, scaled, { data: { ...data, title }, facts }, results, false) as SeriesChartModel,
  }));
  return joinFacets(chart.title, facet.name, plots);
}

/** The plots of a grid over an axis, each with the results that it shows. They are ordered like the columns of a table. */
export function facetsOver(axis: string, results: Results) {
  const { grid } = results;
  const values = orderedHeadings(grid.valuesOf(axis).map(toAxisValue));
  const places = values.map((value) => chartPlace(value) ?? '');
  const titles = valueHeadings({ unit: '', ...grid.axes.find(({ name }) => name === axis), label: axis }, places);
  return values.map((value, i) => {
    const has = (point: number): boolean => axisValueAt(grid, point, axis) === value;
    return { value: places[i], title: titles[i], results: { ...results, facet: { axis, value, has } } };
  });
}

type Values = Readonly<Record<string, unknown>>;

/** `isAlone` is `false` in a grid, whose sentence compares only last values. */
function plotOf(
  kind: ChartDescriptor,
  values: Values,
  { data, facts }: PlotData,
  results: Results,
  isAlone: boolean,
): ChartModel {
  const model = withNote(withUnreached(kind.build(values as never, data), data), data, results);
  if (model.kind === 'heatmap') {
    const hasAllSeeds = results.nFinished === results.finished.length;
    if (!model.summary) return model;
    if (!hasAllSeeds) return { ...model, summary: { ...model.summary, ...seedRange(results) } };
    const valued = data.groups.flatMap(({ samples }) =>
      samples.filter(({ values }) => typeof values.value === 'number'),
    );
    const isStatistic = results.nRepeats > 1 && valued.length > 0 && valued.every(({ spread }) => !spread);
    return { ...model, summary: { ...model.summary, ...(isStatistic && { isStatistic }), nSeeds: results.nRepeats } };
  }
  const series = model.series.map((one, i) => {
    const { chosen, endsEarly, samples }: Partial<SampleGroup> = (one.role === undefined && data.groups[i]) || {};
    const points =
      samples && model.kind === 'line' && !facts[i] && !model.contours ? withGaps(one.points, samples) : one.points;
    return { ...one, points, ...(chosen && { chosen }), ...(endsEarly && { endsEarly }) };
  });
  if (model.kind !== 'line' || !facts.some(Boolean)) return { ...model, series };
  return { ...model, series: withCurveSummaries(series, facts, isAlone ? goalOf(model.y) : undefined) };
}

/** The numbers of seeds of the points that have results. */
function seedRange({ grid, isComplete, repeatsOf }: Results): Pick<TableSummary, 'nSeeds' | 'minSeeds'> {
  const points = Array.from({ length: grid.nPoints }, (_, point) => point).filter(isComplete);
  if (points.length === 0) return {};
  const [minSeeds, nSeeds] = extent(points.map((point) => repeatsOf(point).length));
  return { nSeeds, ...(minSeeds < nSeeds && { minSeeds }) };
}

/** Applies the limits of the axes and the parameters of `FIGURE_PARAMS`. */
function asFigure(model: ChartModel, values: Values): ChartModel {
  const { columns, centimeters } = values;
  const width = centimeters ?? (typeof columns === 'number' ? COLUMN_WIDTHS[columns - 1] : undefined);
  const axisOf = (name: 'x' | 'y' | 'value', axis: ChartModelAxis) => {
    const { [`${name}Title`]: title, [`${name}Min`]: min, [`${name}Max`]: max } = values;
    const limits = { ...(typeof min === 'number' && { min }), ...(typeof max === 'number' && { max }) };
    return {
      ...axis,
      ...(Object.keys(limits).length > 0 && { limits }),
      ...(typeof title === 'string' && { title }),
    };
  };
  const colours = model.kind === 'heatmap' && !model.summary && { value: axisOf('value', model.value) };
  return {
    ...model,
    x: axisOf('x', model.x),
    y: axisOf('y', model.y),
    ...colours,
    ...(typeof width === 'number' && { width }),
  } as ChartModel;
}

/** Charts of plugin kinds are built once, at the end of the run, and read from its records. */
function fromOutside(chart: Chart, record: ChartRecord | undefined): ChartModel {
  if (record?.model) return record.model;
  const axis = { label: '', unit: '', scale: 'linear' } as const;
  const note = record?.message ?? `\`${chart.kind}\` is a plugin chart: it is drawn when the run has ended`;
  return { kind: 'line', title: chart.title, x: axis, y: axis, series: [], note };
}

/** Whether the chart kind comes from a plugin. */
export const isFromOutside = (chart: Chart): boolean => !builtInKind(chart);

/** A plugin may use the name of a kind that was added later. Its charts have other arguments. */
function builtInKind({ kind: name, args }: Chart): ChartDescriptor | undefined {
  const kind = CHART_KINDS.find((one) => one.name === name);
  const isReplaced =
    kind?.since && Object.entries(kind.params).some(([param, { optional }]) => !optional && !args[param]);
  return isReplaced ? undefined : kind;
}

/** The parameter values for the chart kind. */
export function chartValues({ args }: Chart, results: Results): Readonly<Record<string, unknown>> {
  return Object.fromEntries(
    Object.entries(args).flatMap(([param, arg]) => {
      const value = argumentValue(arg, results);
      return value === undefined ? [] : [[param, value]];
    }),
  );
}

function argumentValue(arg: ChartArg, results: Results): ChartValue | readonly ChartValue[] | undefined {
  switch (arg.is) {
    case 'value':
      return arg.value;
    case 'figure':
      return infoOf(arg.figure, results);
    case 'figures':
      return arg.figures.map((figure) => infoOf(figure, results));
    case 'axis': {
      const values = results.grid.valuesOf(arg.name).map((value) => {
        const cell = toAxisValue(value);
        return typeof cell === 'boolean' ? String(cell) : cell;
      });
      return { label: arg.name, unit: arg.unit, values } satisfies AxisInfo;
    }
    case 'measured':
      return undefined;
  }
}

function infoOf({ expr, label, unit }: Figure, { quantities }: Results): FigureInfo {
  const better = quantities.directionOf(expr);
  return { label, unit, ...(better && { better }) };
}

interface SharedByParts {
  /** Receives the points whose runs the chart shows. */
  readonly pointsRead: Set<number>;
  /** All quantities of a table, which together decide its rows. */
  readonly siblings: readonly Figure[];
  /** Receives the facts of the groups that are curves. */
  readonly curves: Map<SampleGroup, CurveFacts>;
}

/** The evaluated figures of a chart. */
export function chartData(
  chart: Chart,
  kind: ChartDescriptor,
  results: Results,
  experiment: Experiment,
  { pointsRead, siblings, curves }: SharedByParts = { pointsRead: new Set(), siblings: [], curves: new Map() },
): ChartData {
  const entries = Object.entries(chart.args);
  const figures = Object.fromEntries(
    entries.flatMap(([param, arg]) => (arg.is === 'figure' ? [[param, arg.figure]] : [])),
  );
  const axes = Object.fromEntries(entries.flatMap(([param, arg]) => (arg.is === 'axis' ? [[param, arg.name]] : [])));
  const asked = askedFor(
    figures,
    axes,
    Object.keys(figures).filter((param) => kind.params[param]?.spread),
  );
  const over = sampledOver(figures, experiment, withStoredCurves(chart, experiment, results));
  const context: Sampling = { chart, over, results, experiment, pointsRead, curves };
  const unitOfAxis = (figure: Figure | undefined): string =>
    experiment.axes.flatMap(({ axes: both }) => both).find(({ name }) => name === figure?.label)?.unit ?? '';
  const amounts = Object.entries(figures).flatMap(([param, figure]) => (param === PLACE ? [] : [figure]));
  const rows = entries
    .flatMap(([, arg]) => (arg.is === 'measured' ? arg.rows : []))
    .filter((row) => isInFacet(row, results));
  const titled = (figure: Figure, param: string, index: number): Figure => {
    const titles = chart.args[param];
    return {
      ...figure,
      label:
        (titles?.is === 'value' && kind.params[param]?.takesSeveral && textsOf(titles.value)[index]) || figure.label,
    };
  };
  const detail = networkDetail(kind, chart.args);
  return {
    title: chart.title,
    groups: labelMixedPositions(
      sampled(groups([...amounts, ...siblings], context), asked, context),
      PLACE,
      unitOfAxis(figures[PLACE]),
    ),
    lists: Object.fromEntries(
      entries.flatMap(([param, arg]) =>
        arg.is === 'figures'
          ? [[param, arg.figures.map((figure, i) => listed(param, titled(figure, `${param}Title`, i), asked, context))]]
          : [],
      ),
    ),
    measured:
      rows.length === 0
        ? []
        : measuredGroups(
            rows,
            asked,
            experiment.columns,
            distinguishingAxes(chart, amounts, results, experiment.columns, over === 'points'),
          ),
    field: fieldIn(results),
    ...(detail && { networks: networksIn(detail, results, experiment) }),
  };
}

/** Measurements without a column for the axis of a grid appear in all of its plots. */
const isInFacet = ({ values, words }: MeasuredRow, { facet }: Results): boolean =>
  !facet || (values[facet.axis] ?? words?.[facet.axis] ?? facet.value) === facet.value;

interface Sampling extends Omit<SharedByParts, 'siblings'> {
  readonly chart: Chart;
  readonly over: SampledOver;
  readonly results: Results;
  readonly experiment: Experiment;
}

function groups(figures: readonly Figure[], { chart, over, results, experiment }: Sampling): readonly Group[] {
  const columns = chart.kind === 'table' ? withNetworkColumns(experiment) : experiment.columns;
  return groupsOf(chart, figures, results, columns, over === 'points');
}

function sampled(
  found: readonly Group[],
  asked: Asked,
  { over, results, experiment, pointsRead, curves }: Sampling,
): SampleGroup[] {
  return found.map(({ name, points }) => {
    const chosen = points.length === 1 && results.chosenAt?.(points[0]);
    const read = new Set<number>();
    const { samples, facts } = samplesOf(points, asked, over, results, experiment, read);
    for (const point of read) pointsRead.add(point);
    const isCut =
      over === 'steps' && read.size > 0 && [...read].every((point) => results.outcomesAt(point).some(endsEarly));
    const group: SampleGroup = { name, samples, ...(chosen && { chosen }), ...(isCut && { endsEarly: true }) };
    if (facts) curves.set(group, facts);
    return group;
  });
}

/**
 * A figure of a list, with its own groups, at the positions of the chart. In a chart of particles it is evaluated per
 * run.
 */
function listed(param: string, figure: Figure, { figures }: Asked, context: Sampling): ListedFigure {
  const own: Sampling = { ...context, over: context.over === 'particles' ? 'points' : context.over };
  const place = figures[PLACE];
  const asked = askedFor({ ...(place && own.over === context.over && { [PLACE]: place }), [param]: figure }, {}, []);
  const withoutSeries = {
    ...context.chart,
    args: Object.fromEntries(Object.entries(context.chart.args).filter(([, arg]) => arg.is !== 'axis')),
  };
  return {
    ...infoOf(figure, context.results),
    groups: sampled(groups([figure], { ...own, chart: withoutSeries }), asked, own),
  };
}

/** From the first run that has it; all runs of one problem have the same field. */
function fieldIn({ finished, facet }: Results): ChartData['field'] {
  for (const record of finished)
    if (record?.type === 'summary' && record.field && facet?.has(record.point) !== false) return record.field;
  return null;
}
