/** Evaluates the figures of a chart along the runs of one point. The seeds are compared at equal values of x. */
import type { Sample } from '../api/chart.ts';
import type { Expr } from '../api/expr.ts';
import { isOperation } from '../api/operations.ts';
import { budgetOf, type Experiment } from '../api/plan.ts';
import type { SummaryRecord } from '../api/run.ts';
import { type Course, rangeNames } from '../api/training.ts';
import { PLACE } from './chart-groups.ts';
import { type Asked, STEP, sampleAt } from './point-samples.ts';
import type { FigureOf, Results } from './results.ts';
import { createConstancyTest } from './statistics/constant-metrics.ts';
import { type CurveGrid, curveGrid } from './statistics/curve-grid.ts';
import {
  curveOf,
  indexAt,
  isAscending,
  type PlacedCurve,
  type Samples,
  samplesIn,
  valueOnCurve,
} from './statistics/curves.ts';
import { createEstimator } from './statistics/estimates.ts';
import { withoutRaw } from './statistics/quantities.ts';

/** One seed at all its stored steps. */
export interface SeedCurve extends PlacedCurve {
  readonly values: Samples;
}

/** What a line does not show. Sentences are made from this, and never from its points. */
export interface CurveFacts extends Pick<CurveGrid, 'extendedFrom' | 'hiddenUntil'> {
  /** With the values at the last step of each run. */
  last(): Sample;
  /** The values of y; empty if x is no axis of progress. */
  seeds(): readonly SeedCurve[];
}

export interface CurveSamples {
  readonly samples: Sample[];
  readonly facts?: CurveFacts;
}

/** `points` differ only in axes that no figure reads, or from which the figures select. Missing values are gaps. */
export function curveSamples(
  points: readonly number[],
  asked: Asked,
  results: Results,
  experiment: Experiment,
  pointsRead: Set<number>,
): CurveSamples {
  const { [PLACE]: x, ...heights } = asked.figures;
  // Some of them may have diverged early.
  const point = points.reduce((a, b) => (lengthAt(b, results) > lengthAt(a, results) ? b : a));
  const drawn = drawnPoint(Object.values(heights)[0]?.expr, point, results);
  const runs = runsAt(drawn, results);
  if (lengthAt(drawn, results) < 0) {
    pointsRead.add(drawn);
    return { samples: [] };
  }

  const reader = createCurveReader(results, experiment);
  const onAxis = x && runs.map((run) => reader.placed(run, x.expr));
  const seeds = onAxis?.every((curve) => curve !== undefined) ? onAxis : undefined;
  let grid = curveGrid(seeds ?? runs.map(reader.overSteps));
  if (grid.steps && endsWithTrace(experiment))
    grid = curveGrid(grid.curves.map((curve, i) => asTraced(curve, runs[i])));
  const own = new Map(runs.map((run, i) => [run, grid.curves[i]]));

  let current = 0;
  const metricOf: FigureOf = (run, metric) => {
    const { positions, steps } = grid;
    if (steps && metric === STEP) return steps[current];
    // Other points are read at the same step, if there is one.
    if (steps && !own.has(run)) return reader.atStep(run, metric, steps[current]);
    const curve = own.get(run) ?? (x && reader.placed(run, x.expr));
    return reader.read(run, metric, (samples) => (curve ? valueOnCurve(curve, samples, positions[current]) : null));
  };
  const estimator = createEstimator(results, { metricOf, pointsRead });
  const withoutX = seeds ? { ...asked, figures: heights } : asked;
  const samples = grid.positions.map((position, k): Sample => {
    current = k;
    const sample = sampleAt(point, withoutX, results, estimator);
    const spread = sample.spread ?? rangesOfWorkers(asked, results, (name) => metricOf(runs[0], name));
    return { ...sample, ...(seeds && { values: { ...sample.values, [PLACE]: position } }), ...(spread && { spread }) };
  });

  const atEnd: FigureOf = (run, metric) => reader.read(run, metric, (values) => values.at(-1) ?? null);
  const facts: CurveFacts = {
    ...(seeds && { extendedFrom: grid.extendedFrom, hiddenUntil: grid.hiddenUntil }),
    last: () => sampleAt(point, withoutX, results, createEstimator(results, { metricOf: atEnd })),
    seeds: () => seeds?.map((curve, i) => ({ ...curve, values: reader.along(runs[i], heights.y.expr, point) })) ?? [],
  };
  return { samples, facts };
}

const runsAt = (point: number, { repeatsOf, finished, nRepeats }: Results): readonly SummaryRecord[] =>
  repeatsOf(point)
    .map((repeat) => finished[point * nRepeats + repeat])
    .filter((run) => run?.type === 'summary');

/** The last step that all seeds have; -1 if one has no curve. */
function lengthAt(point: number, results: Results): number {
  const runs = runsAt(point, results);
  if (runs.length === 0 || runs.length < results.repeatsOf(point).length) return -1;
  return Math.min(...runs.map((run) => curveOf(run)?.steps.at(-1) ?? -1));
}

/** The curve of `loss[lr: tuned]` belongs to the selected point, and takes its steps and times from there. */
function drawnPoint(height: Expr | undefined, point: number, results: Results): number {
  const pointsRead = new Set<number>();
  if (height) createEstimator(results, { metricOf: () => 1, pointsRead }).centreOf(height, point);
  return pointsRead.size === 1 ? [...pointsRead][0] : point;
}

/** A chart of a trace shows the steps that it asks for. The last one is added if a target or a budget has decided it. */
const endsWithTrace = ({ trace, run }: Experiment): boolean =>
  trace !== null && !(isOperation('train', run) && budgetOf(run.stop));

function asTraced(curve: PlacedCurve, { trace }: SummaryRecord): PlacedCurve {
  if (!trace || curve.isExtended || trace.steps.length === curve.steps.length) return curve;
  const steps = curve.steps.slice(0, -1);
  return { ...curve, steps, positions: curve.positions === curve.steps ? steps : curve.positions.slice(0, -1) };
}

function createCurveReader(results: Results, experiment: Experiment) {
  const isConstant = createConstancyTest(experiment);
  const placedRuns = new Map<SummaryRecord, PlacedCurve | undefined>();

  function read(run: SummaryRecord, name: string, pick: (samples: Samples) => number | null): number | null {
    const metric = withoutRaw(name);
    const curve = curveOf(run);
    const samples = curve && samplesIn(curve, metric);
    if (samples) return pick(samples);
    return isConstant(run, metric) ? (run.metrics[metric] ?? null) : null;
  }

  function atStep(run: SummaryRecord, metric: string, step: number): number | null {
    const { steps = [] } = curveOf(run) ?? {};
    const k = indexAt(steps, step);
    return read(run, metric, (samples) => (steps[k] === step ? samples[k] : null));
  }

  /** The values of an expression at the steps of a run, in the scope of `point`. */
  function along(run: SummaryRecord, expr: Expr, point: number): Samples {
    const curve = curveOf(run) as Course;
    const isPlain =
      expr.op === 'name' && ![...results.grid.axes, ...results.columns].some(({ name }) => name === expr.name);
    const stored = isPlain && samplesIn(curve, withoutRaw(expr.name));
    if (stored) return stored;
    let current = 0;
    const { valueOfSeed } = createEstimator(results, { metricOf: (one, metric) => atStep(one, metric, current) });
    return curve.steps.map((step) => {
      current = step;
      return valueOfSeed(expr, point, run.repeat);
    });
  }

  function overSteps(run: SummaryRecord): PlacedCurve {
    const { steps = [] } = curveOf(run) ?? {};
    return { steps, positions: steps, isExtended: results.outcomeOf(run) === 'reached' };
  }

  /** `undefined` unless `x` has a value at each step and never falls. */
  function placed(run: SummaryRecord, x: Expr): PlacedCurve | undefined {
    if (!placedRuns.has(run)) {
      const positions = curveOf(run) && along(run, x, run.point);
      placedRuns.set(run, positions && isAscending(positions) ? { ...overSteps(run), positions } : undefined);
    }
    return placedRuns.get(run);
  }

  return { read, atStep, along, overSteps, placed };
}

/** For figures that are metrics of bodies in which the workers differ. */
function rangesOfWorkers(
  { figures, spread }: Asked,
  { quantities }: Results,
  read: (metric: string) => number | null | undefined,
): Sample['spread'] {
  const ranges = spread.flatMap((param) => {
    const metric = quantities.metricOf(figures[param].expr);
    const [min, max] = metric ? rangeNames(metric).map(read) : [];
    const mean = metric && typeof min === 'number' && read(metric);
    if (typeof mean !== 'number' || typeof min !== 'number' || typeof max !== 'number') return [];
    return [[param, { mean, min, max, std: 0, ci95: 0, isOfWorkers: true }] as const];
  });
  return ranges.length > 0 ? Object.fromEntries(ranges) : undefined;
}
