/**
 * The results of a run so far, as scopes in which expressions are evaluated. Columns, claims and charts read records
 * only through them.
 */

import { mean } from 'simple-statistics';
import type { Experiment } from '../api/plan.ts';
import type { AxisValue, ChartRecord, FailureRecord, RunRecord, SummaryRecord } from '../api/run.ts';
import { printAxisValue, toAxisValue } from '../base/expr/axis-values.ts';
import { createGrid, type ExperimentGrid } from '../base/expr/grid.ts';
import {
  createPointScopes,
  type MetricAt,
  type Missing,
  type NoValueReason,
  type RepeatsOf,
  type ScopeAt,
} from '../base/expr/point-scope.ts';
import { shownUnit } from '../base/units/format.ts';
import { goalOf } from '../charts/drawing/metric-goal.ts';
import { notReached } from './not-reached.ts';

/** Metrics that a run has only if it reaches the condition of `until`. */
const OF_END = new Set(['wallClock', 'cost']);

export interface Results {
  readonly grid: ExperimentGrid;
  readonly nRepeats: number;
  /** Seed of the first repeat; each further one adds 1. */
  readonly seed: number;
  /** By run; the repeats of a point are consecutive. `undefined` for unfinished runs. */
  readonly finished: readonly (SummaryRecord | FailureRecord | undefined)[];
  readonly nFinished: number;
  /** Charts of plugin kinds, by their index in the experiment. */
  readonly charts: ReadonlyMap<number, ChartRecord>;
  /** Whether a point has the results of all its repeats, or of one of them in `resultsSoFar`. */
  isComplete(point: number): boolean;
  /** The repeats over which means and folds go. */
  readonly repeatsOf: RepeatsOf;
  readonly scopeAt: ScopeAt;
  /** Scopes in which means and folds leave out one repeat. */
  scopesWithout(repeat: number): ScopeAt;
  /** Scopes with other metric values, such as those at one step. */
  scopesWith(metricOf: FigureOf): ScopeAt;
  /**
   * The same for charts, in which `loss[lr: tuned]` is one point at all steps and for all seeds: the final means select
   * it.
   */
  chartScopes(metricOf?: FigureOf): ScopeAt;
  /** `size = 16 MiB, alg = multitree`; `axes` selects some. */
  describePoint(point: number, axes?: ReadonlySet<string>): string;
  /** For the best trials of searches: the settings that were chosen at a point, as text. */
  chosenAt?(point: number): Readonly<Record<string, string>> | undefined;
  /** For one plot of a grid: its axis, and whether a point has its value. */
  readonly facet?: { readonly axis: string; readonly value: AxisValue; has(point: number): boolean };
  /** Explains a missing value in a sentence that names the point. Returns the message of an error unchanged. */
  explain(missing: Missing | string): string;
}

type Why = Pick<Missing, 'message' | 'isUnreached' | 'lost'>;

/** A metric of a successful run; `null` or `undefined` if it has no value. */
export type FigureOf = (record: SummaryRecord, metric: string) => number | null | undefined;

/**
 * The results for charts while repeats are missing: means and folds go over those that have finished, so that every
 * point appears with its first seed.
 */
export function resultsSoFar(experiment: Experiment, records: readonly RunRecord[], all: Results): Results {
  const isWhole = all.nRepeats === 1 || all.nFinished === all.finished.length;
  return isWhole ? all : collectResults(experiment, records, true);
}

/** Ignores records of other experiments and outside of the grid; a later record of a run replaces an earlier one. */
export function collectResults(experiment: Experiment, records: readonly RunRecord[], isSoFar = false): Results {
  const grid = createGrid(experiment.axes);
  const { repeat: nRepeats, columns } = experiment;
  const finished = new Array<SummaryRecord | FailureRecord | undefined>(grid.nPoints * nRepeats).fill(undefined);
  const charts = new Map<number, ChartRecord>();
  let { seed } = experiment;
  let mayLackRepeats = isSoFar;
  for (const record of records) {
    if (record.experiment !== experiment.name) continue;
    if (record.type === 'header') {
      seed = record.seed;
      // A search repeats only the points that look best.
      mayLackRepeats ||= record.nRuns !== undefined;
    }
    if (record.type === 'chart') charts.set(record.chart, record);
    if (record.type !== 'summary' && record.type !== 'failure') continue;
    if (record.point < grid.nPoints && record.repeat < nRepeats) {
      finished[record.point * nRepeats + record.repeat] = record;
    }
  }
  const nFinished = finished.reduce((n, record) => (record ? n + 1 : n), 0);

  const everyRepeat = Array.from({ length: nRepeats }, (_, repeat) => repeat);
  const repeatsOf: RepeatsOf = (point) =>
    isSoFar ? everyRepeat.filter((repeat) => finished[point * nRepeats + repeat]) : everyRepeat;

  const describePoint = (point: number, only?: ReadonlySet<string>): string =>
    grid.axes
      .filter(({ name }) => !only || only.has(name))
      .map((axis) => `${axis.name} = ${printAxisValue(axisValueAt(grid, point, axis.name), shownUnit(axis))}`)
      .join(', ');
  const describeRun = ({ point, repeat }: Missing): string => {
    if (point < 0) return '';
    const axes = describePoint(point);
    const parts = [
      ...(axes ? [axes] : []),
      ...(repeat !== undefined && nRepeats > 1 ? [`seed = ${seed + repeat}`] : []),
    ];
    return parts.length > 0 ? ` at ${parts.join(', ')}` : '';
  };

  const noValue = ({ metrics }: SummaryRecord, metric: string): Why => ({
    message: `\`${metric}\` has no value${metrics.diverged ? ', because the run diverged' : ''}`,
    ...(metrics.diverged && { lost: { metric, best: bestFoldOf(metric) } }),
    ...(experiment.watches.some(({ name }) => name === metric) && { lost: { metric } }),
  });
  /** Scopes for the condition of `until`, which has seen the time that had passed. */
  const scopeAtEnd = (): ScopeAt =>
    scopesWith(({ metrics }, metric) => metrics[metric === 'wallClock' ? 'elapsedTime' : metric], noValue);
  const explained = (record: SummaryRecord, metric: string): Why => {
    const message = OF_END.has(metric) && notReached(record, experiment, scopeAtEnd()(record.point, record.repeat));
    return message ? { message, isUnreached: true, lost: { metric } } : noValue(record, metric);
  };
  const readerOf =
    (figureOf: FigureOf, whyNone = explained) =>
    (point: number, metric: string, repeat: number): number | Missing => {
      const record = finished[point * nRepeats + repeat];
      if (record?.type === 'summary') {
        const value = figureOf(record, metric);
        if (typeof value === 'number') return value;
        return { reason: 'undefined', point, repeat, ...whyNone(record, metric) };
      }
      if (!record) return { reason: 'pending', point, message: 'not finished', repeat };
      return { reason: 'failed', point, message: record.message, repeat };
    };
  const isFinished = nFinished === finished.length;
  const scopesWith = (figureOf: FigureOf, whyNone = explained, selectAt?: ScopeAt): ScopeAt => {
    const metricAt = createMean(readerOf(figureOf, whyNone), nRepeats, mayLackRepeats);
    return createPointScopes(grid, columns, metricAt, repeatsOf, isFinished, selectAt);
  };
  const metricAt = createMean(readerOf(finalMetric), nRepeats, mayLackRepeats);
  const meanWithout = createMeanWithout(metricAt, nRepeats);
  const scopeAt = scopesWith(finalMetric);
  const without: ScopeAt[] = [];
  const scopesWithout = (left: number): ScopeAt => {
    const others: RepeatsOf = (point) => repeatsOf(point).filter((repeat) => repeat !== left);
    without[left] ??= createPointScopes(grid, columns, meanWithout(left), others, isFinished);
    return without[left];
  };

  return {
    grid,
    nRepeats,
    seed,
    finished,
    charts,
    nFinished,
    repeatsOf,
    isComplete: (point) => {
      if (isSoFar) return repeatsOf(point).length > 0;
      for (let run = point * nRepeats; run < (point + 1) * nRepeats; run++) if (!finished[run]) return false;
      return true;
    },
    scopeAt,
    chartScopes: (figureOf = finalMetric) => scopesWith(figureOf, explained, scopeAt),
    scopesWithout,
    scopesWith: (figureOf) => scopesWith(figureOf),
    describePoint,
    explain: (missing) =>
      typeof missing === 'string' ? missing : MISSING[missing.reason](describeRun(missing), missing.message),
  };
}

/**
 * The metric of a point is the mean over its repeats; it has no value if one of them failed or lacks the metric, even
 * while others are pending.
 */
function createMean(
  ofRun: (point: number, metric: string, repeat: number) => number | Missing,
  nRepeats: number,
  mayLackRepeats: boolean,
): MetricAt {
  return (point, metric, repeat) => {
    if (repeat !== undefined) return ofRun(point, metric, repeat);
    if (nRepeats === 1) return ofRun(point, metric, 0);
    const values: number[] = [];
    let pending: Missing | undefined;
    for (let r = 0; r < nRepeats; r++) {
      const value = ofRun(point, metric, r);
      if (typeof value === 'number') values.push(value);
      else if (value.reason === 'pending') pending ??= value;
      else return value;
    }
    return pending && !(mayLackRepeats && values.length > 0) ? pending : mean(values);
  };
}

function bestFoldOf(metric: string): 'min' | 'max' | undefined {
  const goal = goalOf({ label: metric, unit: '' });
  return goal && (goal === 'low' ? 'min' : 'max');
}

const finalMetric: FigureOf = ({ metrics }, metric) => metrics[metric];

/** The mean without one repeat follows from the mean of all, which is computed once. */
function createMeanWithout(metricAt: MetricAt, nRepeats: number): (left: number) => MetricAt {
  const means = new Map<string, number | Missing>();
  return (left) => (point, metric, repeat) => {
    if (repeat !== undefined) return metricAt(point, metric, repeat);
    const key = `${point} ${metric}`;
    const ofAll = means.get(key) ?? metricAt(point, metric, undefined);
    means.set(key, ofAll);
    const own = metricAt(point, metric, left);
    if (typeof ofAll !== 'number') return ofAll;
    return typeof own === 'number' ? ofAll + (ofAll - own) / (nRepeats - 1) : own;
  };
}

const MISSING: Readonly<Record<NoValueReason, (where: string, message: string) => string>> = {
  pending: (where) => `the run${where} has not finished`,
  failed: (where, message) => `the run${where} failed: ${message}`,
  undefined: (where, message) => `${message}${where}`,
  'off-grid': (_, message) => message,
};

export function axisValueAt(grid: ExperimentGrid, point: number, axis: string): AxisValue {
  const value = grid.valueAt(point, axis);
  if (value === undefined) throw new Error(`expected an axis of the experiment, found \`${axis}\``);
  return toAxisValue(value);
}
