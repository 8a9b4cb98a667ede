/** What a `chart` line compares. Only its quantities and axes count: bands, scales and limits change no verdict. */

import type { Expr } from '../../api/expr.ts';
import { isOperation } from '../../api/operations.ts';
import type { Chart, Experiment, QuantityExpr } from '../../api/plan.ts';
import type { Direction } from '../../api/run.ts';
import { quantitiesIn } from '../../base/expr/chart-quantities.ts';
import { namesIn } from '../../base/expr/walk.ts';
import { equalWithinRounding } from '../../base/numbers/rounding.ts';
import { directionOfBest, metricDirection, tableDirection } from '../../charts/drawing/metric-direction.ts';
import { PROGRESS_METRICS } from '../../charts/drawing/progress-metrics.ts';
import { infoOf } from '../charts/chart-data.ts';
import { noteOnBisection } from '../charts/chart-networks.ts';
import { sampledOver } from '../charts/chart-samples.ts';
import { withCommonAxis } from '../charts/several-quantities.ts';
import { type ChartAxes, comparesSystemsAlongX } from '../comparison/rivals.ts';
import { createScores } from '../comparison/scores.ts';
import { createStudy, type Study } from '../comparison/study.ts';
import { decideDrawing } from '../curves/line-drawing.ts';
import { isPathLine } from '../curves/path-line.ts';
import { GROWING_METRICS } from '../curves/progress-line.ts';
import { comparesEngines } from '../engines/engine-marks.ts';
import { finishedPoints } from '../results/finished-points.ts';
import { freeAxes } from '../results/free-axes.ts';
import type { Results } from '../results/results.ts';
import { withoutRaw } from '../statistics/quantities.ts';
import type { Objective } from './criterion.ts';
import { readsUnranked } from './sampling.ts';
import { hasCondition } from './training-target.ts';

export interface ChartObjective extends Objective {
  readonly axes?: ChartAxes;
}

const RANKED_ARGUMENTS: ReadonlyMap<string, string> = new Map([
  ['line', 'y'],
  ['bar', 'y'],
  ['scatter', 'y'],
  ['heatmap', 'value'],
]);

/** `undefined` if the chart ranks nothing. */
export function objectiveOfChart(written: Chart, study: Study): ChartObjective | undefined {
  const { experiment, results } = study;
  if (isPathLine(written, experiment)) return undefined;
  const chart = askingChart(written, study);
  const x = quantityIn(chart, 'x');
  const quantity = quantityIn(chart, 'value') ?? quantityIn(chart, 'y');
  const better = directionOf(chart, study);
  if (!quantity || !better || comparesEngines(chart, results, experiment)) return undefined;
  // Bounds of bisections cannot be ranked.
  if (noteOnBisection(chart, results, experiment)) return undefined;
  if (chart.kind !== 'table' && isCostUnderBudget(quantity.expr, experiment, results)) return undefined;
  if (readsUnranked(results.quantities.resolve(quantity.expr), experiment)) return undefined;
  const over = sampledOver({ ...(x && { x }), y: quantity }, experiment, chart);
  if (over === 'particles') return undefined;
  // The cost of a target does not depend on whether the line joins samples or final values.
  const costs = hasCondition(experiment) ? PROGRESS_METRICS : ['wallClock'];
  const isOverCost = chart.kind === 'line' && x && costs.includes(results.quantities.metricOf(x.expr) ?? '');
  const progress = over === 'steps' || isOverCost ? x : undefined;
  if (progress && !isProgress(progress, study)) return undefined;
  return {
    metric: quantity,
    better,
    progress,
    axes: axesOfChart(chart, study),
  };
}

/** The quantity of a chart with one value for each point, whatever its direction. */
export function finalQuantityOf(written: Chart, study: Study): QuantityExpr | undefined {
  const { experiment, results } = study;
  if (isPathLine(written, experiment)) return undefined;
  const chart = askingChart(written, study);
  const x = quantityIn(chart, 'x');
  const quantity = quantityIn(chart, chart.kind === 'table' ? 'value' : (RANKED_ARGUMENTS.get(chart.kind) ?? ''));
  if (!quantity || comparesEngines(chart, results, experiment) || noteOnBisection(chart, results, experiment))
    return undefined;
  // Samplers have their own sentences.
  if (readsUnranked(results.quantities.resolve(quantity.expr), experiment)) return undefined;
  return sampledOver({ ...(x && { x }), y: quantity }, experiment, chart) === 'points' ? quantity : undefined;
}

/** The chart as it is drawn. A table asks about its first quantity that is not constant. */
function askingChart(written: Chart, study: Study): Chart {
  const { chart } = decideDrawing(written, study.experiment, study.results);
  const all = quantitiesIn(chart.args.value);
  const first = all.length > 1 ? all.findIndex((quantity) => !isSameAtAllPoints(quantity, study)) : 0;
  return first > 0 ? { ...chart, args: { ...chart.args, value: { is: 'figures', figures: all.slice(first) } } } : chart;
}

function isSameAtAllPoints({ expr }: QuantityExpr, study: Study): boolean {
  const scoreAt = createScores(study, expr);
  const scores = finishedPoints(study.results).map(({ point }) => scoreAt(point));
  const first = scores.at(0)?.value ?? NaN;
  return (
    scores.length > 1 && scores.every((score) => score && !score.shortfall && equalWithinRounding(score.value, first))
  );
}

export const quantityIn = ({ args }: Chart, param: string): QuantityExpr | undefined => quantitiesIn(args[param])[0];

function isProgress({ expr }: QuantityExpr, { results: { quantities } }: Study): boolean {
  return [...namesIn(quantities.resolve(expr))]
    .map(withoutRaw)
    .some((name) => name === 'step' || GROWING_METRICS.includes(name));
}

/** `undefined` for charts of densities, networks and plugins. */
function directionOf(chart: Chart, study: Study): Direction | undefined {
  if (chart.kind === 'table') return directionOfTable(chart, study);
  const quantity = quantityIn(withCommonAxis(chart), RANKED_ARGUMENTS.get(chart.kind) ?? '');
  return quantity && metricDirection(infoOf(quantity, study.results));
}

function directionOfTable(chart: Chart, { experiment, results }: Study): Direction | undefined {
  const { row, best, digits } = chart.args;
  const quantity = quantityIn(chart, 'value');
  // A plugin's kind of this name has other arguments.
  if (!quantity || !row || !digits || best?.is !== 'value' || best.value === 'none') return undefined;
  if (best.value !== 'auto') return directionOfBest(best.value);
  return hasNoBestRow(chart, experiment, results) ? undefined : tableDirection(infoOf(quantity, results));
}

/** Turns off `best: auto` where a table has no best row. One that ranks its columns instead still has a verdict. */
export function withoutFalseBest(chart: Chart, experiment: Experiment, results: Results): Chart {
  const { best } = chart.args;
  if (best?.is !== 'value' || best.value !== 'auto') return chart;
  const study = createStudy(experiment, results);
  const ranksColumns = comparesSystemsAlongX(axesOfChart(chart, study), study.lines);
  if (!ranksColumns && !hasNoBestRow(chart, experiment, results)) return chart;
  return { ...chart, args: { ...chart.args, best: { is: 'value', value: 'none' } } };
}

/** Whether the rows of a table are different collectives, or its quantity is no merit in this experiment. */
function hasNoBestRow(chart: Chart, experiment: Experiment, results: Results): boolean {
  const { run, columns } = experiment;
  const { row } = chart.args;
  const operation = isOperation('allreduce', run) && run.operation;
  if (operation && row?.is === 'axis' && freeAxes(operation, results.grid, columns).has(row.name)) return true;
  const expr = quantityIn(chart, 'value')?.expr;
  if (!expr) return false;
  return isCostUnderBudget(expr, experiment, results) || readsUnranked(results.quantities.resolve(expr), experiment);
}

/** Under a budget such as `for 50 s`, fewer steps or bytes are no gain. */
const isCostUnderBudget = (expr: Expr, { run }: Experiment, { quantities }: Results): boolean =>
  isOperation('train', run) && run.stop.form === 'budget' && quantities.isCost(quantities.metricOf(expr) ?? '');

export function axesOfChart(chart: Chart, { results: { grid, quantities } }: Study): ChartAxes {
  const { args } = chart;
  const axisIn = (param: string): string | undefined => (args[param]?.is === 'axis' ? args[param].name : undefined);
  const row = axisIn('row');
  if (row) {
    const x = axisIn('column');
    const placed = [...grid.companions(row), ...grid.companions(x ?? '')];
    const further = grid.axes.map(({ name }) => name).filter((name) => !placed.includes(name));
    const comparesAll = args.compare?.is === 'value' && args.compare.value === 'all';
    return { series: row, x, ...(comparesAll ? { joined: further } : { apart: further }) };
  }
  const place = quantityIn(chart, 'x');
  const position = place && quantities.resolve(place.expr);
  // `step` reads no result of a run, but it is no axis either.
  const read = position && quantities.runsRead(position) === 'none' ? [...namesIn(position)] : [];
  const x = read.find((name) => grid.axes.some((axis) => axis.name === name));
  const facet = axisIn('facet');
  return { series: axisIn('series'), x, apart: facet ? [facet] : [] };
}
