/**
 * The training loop: performs the steps and computes the metrics that are needed in between. It is independent of problem and method, which
 * define the steps, the number of iterates and the flow time.
 */

import { currentDevice } from '../../api/device/device.ts';
import { maxMagnitude } from '../../api/device/formulas.ts';
import { isOnDevice, toHost } from '../../api/device/vectors.ts';
import type { OwnMetric } from '../../api/own-metrics.ts';
import type { ProblemMetric } from '../../api/problem.ts';
import { exceeds, type Progress } from '../../api/progress.ts';
import type { Metrics } from '../../api/run.ts';
import type { Course, KeptOfRun, TrainingResult } from '../../api/training.ts';
import { createArrival } from './arrival.ts';
import { addGetters, type BodyMeasures, columnsOf, valuesWith, withoutEmptyRanges } from './body-measures.ts';
import { createBudgetCheck } from './check-budget.ts';
import { hasFinishedEpochs } from './count-epochs.ts';
import { createCourseRecorder } from './course-recorder.ts';
import { type Extreme, trackExtreme } from './extremes.ts';
import { particlesIn, sampleField } from './keep.ts';
import type { CurveSource } from './live-curve.ts';
import { firstStride, runLengthOf, sparseStrideOf } from './long-run.ts';
import { COUNTERS, createObserver } from './observer.ts';
import { type Probe, trackProbe } from './probes.ts';
import { createProgressLimit, type LastSteps, type ProgressLimit } from './progress-limit.ts';
import { createRecorder } from './recorder.ts';
import type { Training } from './start-training.ts';
import { type StepProgress, startStepProgress } from './step-progress.ts';
import { createStepper } from './stepper.ts';

/**
 * The end of a run: after `steps` steps, or as soon as the condition holds. It is tested before the first step and after each step; see
 * `arrival.ts` for workers with iterates of their own.
 */
export interface Stop {
  readonly steps: number;
  /** The run ends with the step that completes this many epochs. */
  readonly epochs?: number;
  /** The run ends with the last step that fits. */
  readonly budget?: Progress;
  /** Receives the current metrics; those with the fold `max` have their maximum so far. The record is reused. */
  readonly until?: Condition;
  /** Names of the metrics that `until` reads; any if absent. */
  readonly reads?: ReadonlySet<string>;
  readonly pruner?: Pruner;
}

/** Ends a run early if it can no longer win its search. */
export interface Pruner {
  /** The next step at which it wants to see the metrics. */
  after(step: number): number;
  stops(metrics: Metrics): boolean;
  readonly atRungs?: TrainingResult['atRungs'];
}

export type Condition = (metrics: Metrics) => boolean;

/** The first step at which a condition holds is a metric of the run. */
export interface Watch {
  readonly name: string;
  readonly condition: Condition;
}

export interface TrainOptions {
  /** Whether live curves show only recorded steps, because measuring may have side effects. */
  readonly withoutPreviews?: boolean;
  /** Metrics of the problem, in its order. */
  readonly ofProblem: readonly ProblemMetric[];
  /** Metrics of the method, in its order. */
  readonly ofMethod: readonly ProblemMetric[];
  /** Metrics that are known before the run. Conditions can read them, and the result includes them. */
  readonly known?: Metrics;
  /** Whether the run has the metric `epochs`. */
  readonly hasEpochs?: boolean;
  readonly hasAdmittedShare?: boolean;
  readonly hasAggregationFlops?: boolean;
  readonly watches?: readonly Watch[];
  /** They see the steps of the trace and the last step; without a trace, every step. */
  readonly extremes?: readonly Extreme[];
  readonly probes?: readonly Probe[];
  /** Receives the steps of the budget and the probes. After a result with `needsRepeat`, pass the same map again. */
  readonly lastSteps?: LastSteps;
  /** Steps between recorded metrics; none are recorded if absent. */
  readonly trace?: { readonly every: number };
  /** Whether the metrics of the problem are recorded at some dozen steps, as in every long run without a trace. */
  readonly course?: boolean | 'sparse';
  /** Whether the final iterates are kept. */
  readonly particles?: boolean;
  /** Keeps the field of the problem on a grid with this number of points per side. */
  readonly field?: { readonly points: number };
  /** Metrics of the workers' own models, if the experiment needs them. */
  readonly ofOwn?: readonly (OwnMetric & ProblemMetric)[];
  readonly measures?: BodyMeasures;
  /** Called with the final mean iterate of a run that has not diverged. */
  readonly onEnd?: (problem: Training['problem'], x: Float64Array) => void;
  /** Called before the first measurement, with a function that returns the curves so far, also after a failure. */
  readonly onStart?: (recorded: () => KeptOfRun) => void;
  /** Called if one of the steps from `from` to `to - 1` throws. */
  readonly onFailure?: (failed: { readonly from: number; readonly to: number }) => void;
}

export function train(training: Training, stop: Stop, options: TrainOptions): TrainingResult {
  const mayEndEarly = stop.until !== undefined || stop.pruner !== undefined;
  const budget = stop.budget && createProgressLimit(training, stop.budget, options.lastSteps ?? new Map());
  const progress = startStepProgress(
    (step) => expectedSteps(training, stop, step, budget?.used),
    mayEndEarly,
    runLengthOf(training).longFrom <= 1,
  );
  try {
    return runSteps(training, stop, options, budget, progress);
  } finally {
    progress?.end();
  }
}

const NEEDS_REPEAT: TrainingResult = { metrics: {}, needsRepeat: true };

/** Steps that are assumed for a budget before the first one has shown its cost. */
const ASSUMED_STEPS = 100;

/** Extrapolates from the steps so far, which have `used` this much of a budget. Epochs start with one gradient per worker and step. */
function expectedSteps({ epochs }: Training, { steps, epochs: nEpochs, budget }: Stop, step = 0, used = 0): number {
  if (budget) return Math.min(steps, used > 0 ? Math.ceil((step * budget.amount) / used) : step + ASSUMED_STEPS);
  if (!nEpochs || !epochs) return steps;
  return Math.ceil(nEpochs / ((step > 0 && epochs.read() / step) || epochs.perRound));
}

const isAllFinite = (x: Float64Array): boolean =>
  isOnDevice(x) ? Number.isFinite(maxMagnitude(x)) : x.every(Number.isFinite);

function runSteps(
  training: Training,
  stop: Stop,
  options: TrainOptions,
  budget?: ProgressLimit,
  progress?: StepProgress,
): TrainingResult {
  const { watches = [], trace, measures } = options;
  const { optimizerRun, problem } = training;
  const observer = createObserver(training, options);
  const stepper = createStepper(training, observer, stop.steps);
  // Workers whose own models are measured need no common one, unless the condition reads it.
  const keepsModels = options.ofOwn && !options.ofProblem.some(({ name }) => stop.reads?.has(name));
  const arrival =
    stop.until &&
    createArrival(keepsModels ? { ...training, exchanges: undefined } : training, stop, options.ofProblem);
  const { extremes: selected = [], lastSteps = new Map() } = options;
  const folds = selected.filter(({ fold }) => typeof fold === 'string').map(trackExtreme);
  const followers = selected.filter(({ fold }) => typeof fold === 'object').map(trackExtreme);
  const extremes = [...folds, ...followers];
  const probes = (options.probes ?? []).map((probe) => trackProbe(training, probe, lastSteps));
  const checkBudget = stop.budget && createBudgetCheck(training, stop.budget, stop.until !== undefined);
  const looksAlways = arrival !== undefined || (folds.length > 0 && !trace) || observer.needs === 'all';
  const ofBodies = measures ? columnsOf(measures) : [];
  const columns = [...observer.metrics, ...ofBodies];
  const traced = trace && createRecorder(columns, trace.every);
  const { longFrom, measureCost } = runLengthOf(training);
  const keptFrom = options.course ? 0 : longFrom;
  const ofCourse = [...options.ofProblem, ...(options.ofOwn ?? []), ...ofBodies, ...COUNTERS];
  const nExpected = expectedSteps(training, stop);
  const stride = firstStride(training, nExpected, looksAlways, keptFrom);
  // Measurements are free if each step is measured anyway, and a small share of a long run.
  const sparseStride =
    looksAlways || stop.budget || nExpected >= longFrom
      ? stride
      : sparseStrideOf(stride, nExpected, stop.epochs !== undefined);
  const isSparse = options.course === 'sparse' && sparseStride > stride;
  const course =
    stop.steps >= keptFrom && !traced
      ? createCourseRecorder(columns, ofCourse, isSparse ? sparseStride : stride)
      : undefined;
  const recorder = traced ?? course;
  // Nobody has asked for these steps, so a `measure` line that fails in one of them gets no note.
  const previewed = measures && { ...measures, read: (name: string) => measures.read(name, true) };
  const recorded = traced ? measures : previewed;
  const source: CurveSource = { measureCost, recorded: () => ({ ...keptTrace(), ...keptCourse() }), preview };
  const reached = new Map<string, number>();
  const { pruner } = stop;
  let prunedAt = pruner?.after(0) ?? stop.steps;
  /** The result if the current step turns out to be the last that fits the budget. */
  let withinBudget: TrainingResult | undefined;
  options.onStart?.(source.recorded);

  for (let step = 0; ; ) {
    if (budget) {
      budget.update(step);
      if (budget.isExceeded) return withinBudget ?? NEEDS_REPEAT;
      checkBudget?.(step, budget.used);
    }
    let isProbed = false;
    for (const probe of probes) if (probe.isOpen() && probe.update(step)) isProbed = true;
    const { hasDiverged } = stepper;
    const isLast =
      hasDiverged ||
      (stop.epochs ? hasFinishedEpochs(training.epochs, stop.epochs, step, stop.steps) : step === stop.steps);
    arrival?.prepare(step, isLast && !hasDiverged);
    const isTraced = recorder?.wants(step) ?? false;
    const isWatched = reached.size < watches.length;
    if (looksAlways || isTraced || isWatched || isLast || isProbed || budget?.mayBeLast || step === prunedAt) {
      observer.measure(step);
      if (isTraced) recorder?.add(step, recorded ? valuesWith(observer.values, recorded) : observer.values);
      if (isWatched && !hasDiverged) watch(step);
      addTo(isTraced || !trace ? extremes : followers, step);
      if (isProbed) for (const probe of probes) probe.add(step, figures(step));
    } else if (observer.needs === 'largest') observer.foldLargest(step);

    const hasArrived = arrival ? arrival.isReached(step, figures(step), observer.mean) : isLast && !hasDiverged;
    if (isLast || hasArrived) return endAt(step, hasArrived);
    withinBudget = budget?.mayBeLast ? endAt(step, !arrival) : undefined;
    if (withinBudget && budget?.isLast) return withinBudget;
    if (pruner && step === prunedAt) {
      if (pruner.stops(figures(step))) return { ...resultOf(step, false), isStopped: true };
      prunedAt = pruner.after(step);
    }
    const countsProgress = stop.epochs !== undefined || budget !== undefined || probes.some((probe) => probe.isOpen());
    const looksNext = looksAlways || countsProgress || reached.size < watches.length;
    const from = step;
    const to = looksNext ? step + 1 : Math.min(stop.steps, prunedAt, recorder?.after(step) ?? stop.steps);
    try {
      step = progress ? advanceReporting(progress, from, to) : stepper.advance(from, to);
    } catch (error) {
      options.onFailure?.({ from, to });
      throw error;
    }
  }

  function advanceReporting(reporting: StepProgress, from: number, to: number): number {
    for (let step = from; ; ) {
      reporting.note(step, source);
      step = stepper.advance(step, Math.min(to, reporting.next));
      if (step === to || stepper.hasDiverged) return step;
      if (observer.needs === 'largest') observer.foldLargest(step);
    }
  }

  function preview(step: number): Course {
    if (options.withoutPreviews) return { steps: [], values: {} };
    const device = currentDevice();
    if (!device) return measurePreview(step);
    return device.unrecorded(() => measurePreview(step)) ?? { steps: [], values: {} };
  }

  function measurePreview(step: number): Course {
    if (!looksAlways) observer.measure(step, true);
    const single = createCourseRecorder(columns, ofCourse, 1);
    single.add(step, previewed ? valuesWith(observer.values, previewed) : observer.values);
    return withoutEmptyRanges(single.course(), measures);
  }

  function keptTrace(): KeptOfRun | undefined {
    return traced && { trace: withoutEmptyRanges(traced.trace(), measures) };
  }

  function keptCourse(): KeptOfRun | undefined {
    return course && { course: withoutEmptyRanges(course.course(), measures) };
  }

  /** Stores the first step at which each condition holds. */
  function watch(step: number): void {
    const found = figures(step);
    for (const { name, condition } of watches) if (!reached.has(name) && condition(found)) reached.set(name, step);
  }

  function addTo(trackers: typeof extremes, step: number): void {
    if (!stepper.hasDiverged) for (const tracker of trackers) tracker.add(step, figures(step));
  }

  function figures(step: number): Record<string, number | null> {
    const record = observer.figures(step, stepper.hasDiverged);
    for (const { name } of watches) record[name] = reached.get(name) ?? null;
    for (const { name, value } of extremes) record[name] = value();
    if (measures) addGetters(record, measures);
    return record;
  }

  function endAt(step: number, hasArrived: boolean): TrainingResult {
    if (!stepper.hasDiverged) options.onEnd?.(problem, observer.mean);
    return resultOf(step, hasArrived);
  }

  /** The run can go on afterwards. */
  function resultOf(step: number, hasArrived: boolean): TrainingResult {
    if (probes.some((probe) => probe.isMissed())) return NEEDS_REPEAT;
    const restores = extremes.map((extreme) => extreme.save());
    addTo(extremes, step);
    const metrics = { ...figures(step) };
    for (const restore of restores) restore();
    const isCovered = ({ axis, amount }: Progress): boolean =>
      (hasArrived && arrival !== undefined) ||
      (!stepper.hasDiverged && axis === stop.budget?.axis && !exceeds(amount, stop.budget.amount));
    for (const probe of probes) metrics[probe.name] = probe.value(metrics, isCovered);
    // A run that has not reached its end has no time to it. Means and claims over such runs have no value either.
    if (!hasArrived) for (const name of observer.toTheEnd) metrics[name] = null;
    const divergence = stepper.hasDiverged ? optimizerRun.explainDivergence?.() : undefined;
    const linkUsage = training.clock.linkUsage();
    return {
      metrics,
      ...(linkUsage && { linkUsage }),
      ...(divergence && { divergence }),
      ...(stepper.hasDiverged && !isAllFinite(optimizerRun.x) && { isNotFinite: true }),
      ...keptTrace(),
      ...(options.particles &&
        !stepper.hasDiverged && { particles: particlesIn(toHost(optimizerRun.x), optimizerRun.nRows) }),
      ...(options.field && problem.field && { field: sampleField(problem.field, options.field.points) }),
      ...(step >= keptFrom && keptCourse()),
      ...(course && step >= longFrom && { isLong: true }),
      ...(course && step >= keptFrom && sparseStride > stride && { sparseStride, ...(isSparse && { isSparse }) }),
      ...(pruner?.atRungs && { atRungs: pruner.atRungs }),
    };
  }
}
