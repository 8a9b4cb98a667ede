/**
 * A confidence interval can include values that its metric cannot have, such as a negative loss. No axis extends to
 * them.
 *
 * For a loss or a metric of the user, a band extends the axis only down to 0, unless a seed is negative.
 */
import type { SampleGroup } from '../../api/chart.ts';
import type { Expr } from '../../api/expr.ts';
import { ALLREDUCE_METRICS } from '../../api/metrics.ts';
import type { Chart } from '../../api/plan.ts';
import type { ChartModel, ChartSeries } from '../../api/report.ts';
import type { MetricInfo } from '../../api/run.ts';
import { asCurveValue } from '../../base/expr/curve-value.ts';
import { namesIn } from '../../base/expr/walk.ts';
import { extent } from '../../base/numbers/extent.ts';
import { compareWithinRounding } from '../../base/numbers/rounding.ts';
import { NETWORK_METRICS } from '../../training/methods/shared-metrics.ts';
import type { Results } from '../results/results.ts';
import { ANY, type Bounds, boundsOfOperator } from '../statistics/bounds.ts';
import { withoutRaw } from '../statistics/quantities.ts';
import { OF_TRAINING } from '../statistics/traits.ts';

const RECORDS: readonly MetricInfo[] = [...ALLREDUCE_METRICS, ...OF_TRAINING, ...NETWORK_METRICS];
const NON_NEGATIVE: Bounds = [0, Number.POSITIVE_INFINITY];

/** Folds whose result lies between their values. */
const WITHIN_VALUES: ReadonlySet<string> = new Set(['min', 'max', 'mean', 'median', 'quantile']);

export function withBandLimits(
  model: ChartModel,
  { args }: Chart,
  groups: readonly SampleGroup[],
  results: Results,
): ChartModel {
  if (model.kind === 'heatmap' || args.y?.is !== 'figure' || results.nRepeats < 2) return model;
  const spreads = groups.flatMap(({ samples }) => samples.flatMap(({ spread }) => spread?.y ?? []));
  const seeds = extent(spreads.flatMap((spread) => [spread.min, spread.max]));
  const range = rangeOf(
    results.quantities.resolve(args.y.figure.expr),
    new Set(results.grid.axes.map(({ name }) => name)),
  );
  return { ...model, series: model.series.map((one) => withLimitedBand(one, range, seeds)) };
}

/** `least` and `most` are the extreme values of single seeds. */
export function withLimitedBand(one: ChartSeries, [min, max]: Bounds, [least, most]: Bounds): ChartSeries {
  // A limit that a seed exceeds is not a limit of this metric.
  const cutsLow = compareWithinRounding(least, min) >= 0 && one.points.some(({ low = min }) => low < min);
  const cutsHigh = compareWithinRounding(most, max) <= 0 && one.points.some(({ high = max }) => high > max);
  return cutsLow || cutsHigh ? { ...one, bandLimits: { ...(cutsLow && { min }), ...(cutsHigh && { max }) } } : one;
}

function rangeOf(expr: Expr, axes: ReadonlySet<string>): Bounds {
  if (expr.op === 'literal') return [Number(expr.value), Number(expr.value)];
  // A function of axes counts like an axis, however it is written.
  const names = [...namesIn(expr)];
  if (names.length > 0 && names.every((name) => axes.has(name))) return NON_NEGATIVE;
  if (expr.op === 'name') return rangeOfMetric(expr.name);
  if (expr.op === 'at' || (expr.op === 'fold' && WITHIN_VALUES.has(expr.fn))) return rangeOf(expr.target, axes);
  if (expr.op === 'apply' && expr.better) return rangeOf(expr.args[0], axes);
  if (expr.op === 'binary') return rangeOfOperator(expr.operator, rangeOf(expr.left, axes), rangeOf(expr.right, axes));
  if (expr.op === 'call' && ['abs', 'sqrt', 'exp'].includes(expr.fn)) return NON_NEGATIVE;
  const onCurve = asCurveValue(expr);
  return onCurve ? rangeOfMetric(onCurve.metric) : ANY;
}

/** Plans do not have the records of problems and plugins. Their metrics count as non-negative until a seed is negative. */
export function rangeOfMetric(metric: string): Bounds {
  const range = RECORDS.find(({ name }) => name === withoutRaw(metric))?.range;
  return range ? [range.min ?? ANY[0], range.max ?? ANY[1]] : NON_NEGATIVE;
}

function rangeOfOperator(operator: string, a: Bounds, b: Bounds): Bounds {
  const range = boundsOfOperator(operator, a, b);
  const keepsSign = operator !== '-' && a[0] >= 0 && b[0] >= 0;
  return keepsSign && !(range[0] >= 0) ? NON_NEGATIVE : range;
}
