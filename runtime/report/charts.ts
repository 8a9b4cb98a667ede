/** Builds charts as data: evaluates the figures of a chart and passes them to its kind, which arranges them. */

import type { AxisInfo, ChartData, ChartDescriptor, ChartValue, ListedFigure, SampleGroup } from '../api/chart.ts';
import type { Chart, ChartArg, Experiment, Figure } from '../api/plan.ts';
import type { ChartModel } from '../api/report.ts';
import type { ChartRecord } from '../api/run.ts';
import { toAxisValue } from '../base/expr/axis-values.ts';
import { COLUMN_WIDTHS } from '../charts/files/figure-size.ts';
import { CHART_KINDS } from '../plugins/chart-kinds.ts';
import { distinguishingAxes, type Group, groupsOf, PLACE } from './chart-groups.ts';
import { type Asked, askedFor, type SampledOver, sampledOver, samplesOf } from './chart-samples.ts';
import { withNote } from './empty-note.ts';
import { labelMixedPositions } from './label-mixed-positions.ts';
import { measuredGroups } from './measured.ts';
import type { Results } from './results.ts';
import { withUnreached } from './unreached-marks.ts';

/** `place` is the index of the chart in the experiment. */
export function createChart(chart: Chart, place: number, results: Results, experiment: Experiment): ChartModel {
  const kind = CHART_KINDS.find(({ name }) => name === chart.kind);
  if (!kind) return fromOutside(chart, results.charts.get(place));
  const data = chartData(chart, kind, results, experiment);
  const values = chartValues(chart, results);
  return asFigure(withNote(withUnreached(kind.build(values as never, data), data), data, results), values);
}

/** Applies the parameters of `FIGURE_PARAMS`. */
function asFigure(model: ChartModel, values: Readonly<Record<string, unknown>>): ChartModel {
  const { xTitle, yTitle, columns, centimeters } = values;
  const width = centimeters ?? (typeof columns === 'number' ? COLUMN_WIDTHS[columns - 1] : undefined);
  return {
    ...model,
    ...(typeof xTitle === 'string' && { x: { ...model.x, title: xTitle } }),
    ...(typeof yTitle === 'string' && { y: { ...model.y, title: yTitle } }),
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
export const isFromOutside = ({ kind }: Chart): boolean => !CHART_KINDS.some(({ name }) => name === kind);

/** The parameter values for the chart kind. */
export function chartValues({ args }: Chart, results: Results): Readonly<Record<string, unknown>> {
  return Object.fromEntries(
    Object.entries(args).flatMap(([param, arg]) => {
      const value = argumentValue(arg, results);
      return value === undefined ? [] : [[param, value]];
    }),
  );
}

function argumentValue(arg: ChartArg, { grid }: Results): ChartValue | readonly ChartValue[] | undefined {
  switch (arg.is) {
    case 'value':
      return arg.value;
    case 'figure':
      return infoOf(arg.figure);
    case 'figures':
      return arg.figures.map(infoOf);
    case 'axis': {
      const values = grid.valuesOf(arg.name).map((value) => {
        const cell = toAxisValue(value);
        return typeof cell === 'boolean' ? String(cell) : cell;
      });
      return { label: arg.name, unit: arg.unit, values } satisfies AxisInfo;
    }
    case 'measured':
      return undefined;
  }
}

const infoOf = ({ label, unit }: Figure) => ({ label, unit });

/** The evaluated figures of a chart. */
export function chartData(
  chart: Chart,
  { params }: ChartDescriptor,
  results: Results,
  experiment: Experiment,
): ChartData {
  const entries = Object.entries(chart.args);
  const figures = Object.fromEntries(
    entries.flatMap(([param, arg]) => (arg.is === 'figure' ? [[param, arg.figure]] : [])),
  );
  const axes = Object.fromEntries(entries.flatMap(([param, arg]) => (arg.is === 'axis' ? [[param, arg.name]] : [])));
  const asked = askedFor(
    figures,
    axes,
    Object.keys(figures).filter((param) => params[param]?.spread),
  );
  const over = sampledOver(figures, experiment, chart.kind);
  const context: Sampling = { chart, over, results, experiment };
  const unitOfAxis = (figure: Figure | undefined): string =>
    experiment.axes.flatMap(({ axes: both }) => both).find(({ name }) => name === figure?.label)?.unit ?? '';
  const amounts = Object.entries(figures).flatMap(([param, figure]) => (param === PLACE ? [] : [figure]));
  const rows = entries.flatMap(([, arg]) => (arg.is === 'measured' ? arg.rows : []));
  return {
    title: chart.title,
    groups: labelMixedPositions(sampled(groups(amounts, context), asked, context), PLACE, unitOfAxis(figures[PLACE])),
    lists: Object.fromEntries(
      entries.flatMap(([param, arg]) =>
        arg.is === 'figures' ? [[param, arg.figures.map((figure) => listed(param, figure, asked, context))]] : [],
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
  };
}

interface Sampling {
  readonly chart: Chart;
  readonly over: SampledOver;
  readonly results: Results;
  readonly experiment: Experiment;
}

function groups(figures: readonly Figure[], { chart, over, results, experiment }: Sampling): readonly Group[] {
  return groupsOf(chart, figures, results, experiment.columns, over === 'points');
}

function sampled(found: readonly Group[], asked: Asked, { over, results, experiment }: Sampling): SampleGroup[] {
  return found.map(({ name, points }) => ({ name, samples: samplesOf(points, asked, over, results, experiment) }));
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
  return { ...infoOf(figure), groups: sampled(groups([figure], { ...own, chart: withoutSeries }), asked, own) };
}

/** From the first run that has it; all runs of one problem have the same field. */
function fieldIn({ finished }: Results): ChartData['field'] {
  for (const record of finished) if (record?.type === 'summary' && record.field) return record.field;
  return null;
}
