/**
 * Evaluates the figures of a chart: at each point of a group, at each step of a run if a figure reads `step`, or at
 * each particle if one reads `particle`. Points with unfinished or failed runs have no samples.
 */

import type { Sample } from '../api/chart.ts';
import type { Expr, Value } from '../api/expr.ts';
import type { Experiment, Figure } from '../api/plan.ts';
import type { Cell } from '../api/report.ts';
import type { SummaryRecord } from '../api/run.ts';
import { CLOCKS, type Course, rangeNames } from '../api/training.ts';
import type { Scope } from '../base/expr/evaluate.ts';
import { namesIn, partsOf } from '../base/expr/walk.ts';
import { PROGRESS_METRICS } from '../charts/drawing/progress-metrics.ts';
import { PLACE } from './chart-groups.ts';
import { isRanged } from './ends-of-ranges.ts';
import { axisValueAt, type FigureOf, type Results } from './results.ts';
import { cellOf } from './rows.ts';
import { createBoundFinder } from './statistics/bisection-bounds.ts';
import { createEstimator, type Estimate, type Estimator } from './statistics/estimates.ts';
import { withoutRaw } from './statistics/quantities.ts';

/** Names that only charts have: the number of a step, and the coordinates of a particle. */
export const STEP = 'step';
const PARTICLE = 'particle';

/** What is evaluated for each sample, by chart parameter. */
export interface Asked {
  readonly figures: Readonly<Record<string, Figure>>;
  readonly axes: Readonly<Record<string, string>>;
  /** Parameters whose spread over repeated runs is needed. */
  readonly spread: readonly string[];
  /** All keys with `null`. Samples are copies of it, because adding keys one by one is slow. */
  readonly empty: Readonly<Record<string, Cell>>;
}

export function askedFor(figures: Asked['figures'], axes: Asked['axes'], spread: Asked['spread']): Asked {
  const names = [...Object.keys(figures), ...Object.keys(axes)];
  return { figures, axes, spread, empty: Object.fromEntries(names.map((name) => [name, null])) };
}

export type SampledOver = 'points' | 'steps' | 'particles';

/**
 * Decides over what a chart samples. Axes and columns named `step` or `particle` take precedence; an x position on a
 * clock samples steps. So does a line over bytes or epochs.
 */
export function sampledOver(
  figures: Readonly<Record<string, Figure>>,
  { axes, columns, trace, particles }: Experiment,
  kind: string,
): SampledOver {
  const taken = new Set([...axes.flatMap((group) => group.axes), ...columns].map(({ name }) => name));
  const namesOf = (some: readonly Figure[]) =>
    new Set(some.flatMap(({ expr }) => [...namesIn(expr)]).filter((name) => !taken.has(name)));
  const read = namesOf(Object.values(figures));
  if (particles && read.has(PARTICLE)) return 'particles';
  const placed = namesOf(Object.hasOwn(figures, PLACE) ? [figures[PLACE]] : []);
  const growing = kind === 'line' ? PROGRESS_METRICS : CLOCKS;
  return read.has(STEP) || (trace && growing.some((name) => placed.has(name))) ? 'steps' : 'points';
}

/** Whether a chart draws curves, which all runs then have to keep. */
export const hasChartOverSteps = (experiment: Experiment): boolean =>
  experiment.charts.some(({ kind, args }) => {
    const figures = Object.entries(args).flatMap(([name, arg]) => (arg.is === 'figure' ? [[name, arg.figure]] : []));
    return sampledOver(Object.fromEntries(figures), experiment, kind) === 'steps';
  });

/** The samples of one group, in order. `pointsRead` receives the points whose runs they show. */
export function samplesOf(
  points: readonly number[],
  asked: Asked,
  over: SampledOver,
  results: Results,
  pointsRead: Set<number>,
): Sample[] {
  // Checked first, because most points of a long run are unfinished.
  const finished = points.filter((point) => results.isComplete(point));
  if (over === 'points') {
    const estimator = createEstimator(results, { pointsRead });
    const boundsAt = createBoundFinder(
      Object.entries(asked.figures).map(([param, { expr }]) => [param, expr]),
      results,
    );
    return finished.map((point) => {
      const sample = sampleAt(point, asked, results, estimator);
      const bounds = boundsAt(point);
      return bounds ? { ...sample, bounds } : sample;
    });
  }
  // The points of a group differ only in axes that no figure reads, so one is enough.
  const [point] = points;
  if (finished[0] !== point) return [];
  if (over === 'particles') {
    pointsRead.add(point);
    return particlesAt(point, asked, results);
  }
  // Some of them may have diverged early.
  const curves = finished.map((one) => ({ point: one, steps: commonSteps(one, results) }));
  const longest = curves.reduce((a, b) => (b.steps.length > a.steps.length ? b : a));
  if (longest.steps.length === 0) pointsRead.add(longest.point);
  return traceSamples(longest.point, longest.steps, withSelectedX(asked, results.columns), results, pointsRead);
}

/** The curve of `loss[lr: tuned]` takes its times or bytes from the selected point too. */
function withSelectedX(asked: Asked, columns: Experiment['columns']): Asked {
  const { [PLACE]: x, y } = asked.figures;
  if (!x || !y) return asked;
  const selected = (height: Expr): Expr => {
    if (height.op === 'at') return { ...height, target: selected(height.target) };
    const column = height.op === 'name' && columns.find(({ name }) => name === height.name);
    const parts = column ? [column.expr] : partsOf(height).filter((part) => namesIn(part).size > 0);
    return parts.length === 1 ? selected(parts[0]) : x.expr;
  };
  return { ...asked, figures: { ...asked.figures, [PLACE]: { ...x, expr: selected(y.expr) } } };
}

function sampleAt(point: number, asked: Asked, results: Results, estimator: Estimator): Sample {
  const gaps: Estimate[] = [];
  const values = valuesAt(point, asked, results, (expr) => {
    const estimate = estimator.centreOf(expr, point);
    if (estimate.missing) gaps.push(estimate);
    return estimate.value;
  });
  const outcome = gaps.find((gap) => gap.outcome)?.outcome;
  const isUnreached = gaps.some(({ missing }) => missing?.isUnreached);
  if (outcome || isUnreached) return { values, ...(isUnreached && { isUnreached }), ...(outcome && { outcome }) };
  const ranges = rangesAt(point, asked, results);
  if (ranges) return { values, spread: ranges };
  if (results.nRepeats < 2) return { values };
  const spread = asked.spread.flatMap((param) => {
    const found = typeof values[param] === 'number' && estimator.spreadOf(asked.figures[param].expr, point);
    return found ? [[param, found] as const] : [];
  });
  return spread.length > 0 ? { values, spread: Object.fromEntries(spread) } : { values };
}

/** The ranges of figures that are metrics of a plan, such as `days`, if it is compared at the same loss. */
function rangesAt(point: number, { figures, spread }: Asked, { finished, nRepeats }: Results): Sample['spread'] {
  const run = finished[point * nRepeats];
  if (run?.type !== 'summary' || !isRanged(run.metrics)) return undefined;
  const ranges = spread.flatMap((param) => {
    const { expr } = figures[param];
    const [mean, min, max] = ['', 'Low', 'High'].map((end) =>
      expr.op === 'name' ? run.metrics[expr.name + end] : null,
    );
    if (typeof mean !== 'number' || typeof min !== 'number' || typeof max !== 'number') return [];
    return [[param, { mean, min, max, std: 0, ci95: 0, isOfLaw: true }] as const];
  });
  return ranges.length > 0 ? Object.fromEntries(ranges) : undefined;
}

function valuesAt(
  point: number,
  { figures, axes, empty }: Asked,
  { grid }: Results,
  cellAt: (expr: Expr) => Cell,
): Record<string, Cell> {
  const values = { ...empty };
  for (const param of Object.keys(figures)) values[param] = cellAt(figures[param].expr);
  for (const param of Object.keys(axes)) values[param] = axisValueAt(grid, point, axes[param]);
  return values;
}

const curveOf = (run: Results['finished'][number]): Course | undefined =>
  run?.type === 'summary' ? (run.trace ?? run.course) : undefined;

/** The index of a step in a curve, or -1. */
function indexOfStep({ steps }: Course, step: number): number {
  const evenlySpaced = Math.round(step / (steps[1] || 1));
  if (steps[evenlySpaced] === step) return evenlySpaced;
  return step > steps[steps.length - 1] ? -1 : steps.indexOf(step);
}

/** The steps that all repeats of a point have measured. */
function commonSteps(point: number, { repeatsOf, finished, nRepeats }: Results): readonly number[] {
  const [first, ...others] = repeatsOf(point).map((repeat) => curveOf(finished[point * nRepeats + repeat]));
  return first?.steps.filter((step) => others.every((curve) => curve && indexOfStep(curve, step) >= 0)) ?? [];
}

/** Missing values are gaps. */
function traceSamples(
  point: number,
  steps: readonly number[],
  asked: Asked,
  results: Results,
  pointsRead: Set<number>,
): Sample[] {
  const first = results.finished[point * results.nRepeats + results.repeatsOf(point)[0]];
  let current = 0;
  const metricOf: FigureOf = (record, metric) =>
    metric === STEP ? current : figureAt(record, withoutRaw(metric), current);
  const estimator = createEstimator(results, { metricOf, pointsRead });
  return steps.map((step, k) => {
    current = step;
    const sample = sampleAt(point, asked, results, estimator);
    const spread = sample.spread ?? (first?.type === 'summary' ? rangesOfWorkers(first, asked, k) : undefined);
    return spread ? { ...sample, spread } : sample;
  });
}

/** For figures that are metrics of bodies in which the workers differ. */
function rangesOfWorkers({ trace }: SummaryRecord, { figures, spread }: Asked, sample: number): Sample['spread'] {
  const ranges = spread.flatMap((param) => {
    const { expr } = figures[param];
    const names = expr.op === 'name' ? [expr.name, ...rangeNames(expr.name)] : [];
    const [mean, min, max] = names.map((name) => trace?.values[name]?.[sample]);
    if (typeof mean !== 'number' || typeof min !== 'number' || typeof max !== 'number') return [];
    return [[param, { mean, min, max, std: 0, ci95: 0, isOfWorkers: true }] as const];
  });
  return ranges.length > 0 ? Object.fromEntries(ranges) : undefined;
}

/** Metrics that a trace lacks, such as closed-form bounds, are constant. Other curves also lack metrics that change. */
function figureAt(record: SummaryRecord, metric: string, step: number): number | null | undefined {
  const curve = curveOf(record);
  const isTraced = curve && Object.hasOwn(curve.values, metric);
  if (isTraced) return curve.values[metric][indexOfStep(curve, step)];
  return record.trace ? record.metrics[metric] : null;
}

/** Particles of the first repeat only, since means over repeats would not be positions of particles. */
function particlesAt(point: number, asked: Asked, results: Results): Sample[] {
  const run = results.finished[point * results.nRepeats];
  if (run?.type !== 'summary' || !run.particles) return [];
  const scope = results.rawScopeAt(point, 0);
  return run.particles.rows.map((row) => ({
    values: valuesAt(point, asked, results, (expr) => cellOf(expr, withParticle(scope, row))),
  }));
}

function withParticle(scope: Scope, row: readonly number[]): Scope {
  return {
    lookup: (name): Value => (name === PARTICLE ? row : scope.lookup(name)),
    at: (axes) => withParticle(scope.at(axes), row),
    members: (over) => scope.members?.(over) ?? [],
  };
}
