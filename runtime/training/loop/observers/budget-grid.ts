/**
 * Samples a run at positions on the axis of its budget that are the same for all seeds. The step of a position is only
 * known once a later step has passed it, so steps near a position are kept. If an unexpectedly large step comes first,
 * the run is repeated.
 *
 * The mean of the seeds thus needs no interpolation. The grid has 100 intervals with a trace, 50 without, and 10 if
 * measurements are expensive; the first is halved ten times. With `until`, it is refined to fit the length of the run.
 * `for N epochs` has a grid only if the samples per step can vary, and a PyTorch model only if every step is measured.
 * A reduction `over: step` sees the steps of a trace without this grid.
 */
import { exceeds, type Progress } from '../../../api/progress.ts';
import type { BudgetGrid } from '../../../api/training.ts';
import { followAxis } from '../axis-position.ts';
import type { LastSteps } from '../progress-limit.ts';
import type { Training } from '../start-training.ts';
import type { ObservedRun, RunEnd } from './observer.ts';
import type { Sample, StepKeeper } from './samples.ts';

export interface GridOptions {
  readonly budget: Progress;
  /** Equal intervals of the budget. With 0, only its end is sampled. */
  readonly nIntervals: number;
  /** A run may then use a small part of its budget, so the spacing is halved until that part has enough positions. */
  readonly hasTarget: boolean;
  readonly lastSteps: LastSteps;
}

export interface GridSampler {
  /** Must be called at each step, after its measurement. */
  observe(step: number): void;
  /** For a run that ends with the sample `last`. `undefined` if it has to be repeated. */
  result(end: RunEnd, last: Sample): { readonly grid: BudgetGrid; readonly samples: readonly Sample[] } | undefined;
}

/** The first interval is halved this many times, for charts with a logarithmic x. */
const HALVINGS = 10;
/** A step is kept if the next position is within this multiple of the largest step so far. */
const MARGIN = 4;
/** All of these first steps are kept, because little is known of their sizes. */
const FIRST_STEPS = 1000;
/** Multiplications of a gradient beside which keeping every step takes no noticeable time. */
const COSTLY_GRADIENT = 20_000;
/** Numbers that may be copied in a step, in addition to a multiple of the numbers that it changes. */
const FREE_COPY = 5000;
const COPIES_PER_CHANGE = 20;

export function createGridSampler(run: ObservedRun, keep: StepKeeper, options: GridOptions): GridSampler {
  const { budget, nIntervals, hasTarget, lastSteps } = options;
  const position = followAxis(run.training, budget.axis);
  const isCheap = isCheapToKeep(run.training);
  const keepsAll = budget.axis === 'epochs' || (isCheap && (run.training.facts.gradientWork ?? 0) > COSTLY_GRADIENT);
  const knownSteps = new Set(lastSteps.values());
  /** Steps that have the value at some position, each with the position of the following step. */
  const passed: { readonly until: number; readonly sample: Sample | undefined }[] = [];
  let kept: (() => Sample) | undefined;
  let grid = { span: 0, positions: [0] as readonly number[] };
  let next = 0;

  /** A run that has used more gets a subset of the earlier positions, and further ones. */
  function gridFor(used: number): typeof grid {
    const span = hasTarget
      ? budget.amount / 2 ** Math.max(0, Math.floor(Math.log2(budget.amount / used)))
      : budget.amount;
    return span === grid.span ? grid : { span, positions: positionsIn(span, nIntervals, budget) };
  }

  function pass(step: number): void {
    const { used } = position;
    passed.push({ until: used, sample: kept?.() });
    if (!kept) lastSteps.set(`grid ${step}`, step);
    grid = gridFor(used);
    next = grid.positions.find((one) => !exceeds(used, one)) ?? used;
  }

  return {
    observe(step) {
      const before = position.step;
      if (nIntervals === 0 || !position.update(step)) return;
      if (exceeds(position.used, next)) pass(before);
      const isNear = step < FIRST_STEPS || position.used + MARGIN * position.largestIncrement > next;
      kept = run.isMeasured || keepsAll || (isCheap && isNear) || knownSteps.has(step) ? keep(step) : undefined;
    },
    result({ isAtBudget }, last) {
      const all = nIntervals === 0 ? [budget.amount] : gridFor(isAtBudget ? budget.amount : position.used).positions;
      const positions = isAtBudget ? all : all.filter((one) => exceeds(position.used, one));
      const samples = positions.map(
        (one) => (passed.find(({ until }) => exceeds(until, one)) ?? { sample: last }).sample,
      );
      if (!samples.every((sample) => sample !== undefined)) return undefined;
      // Halvings before the first step say nothing new.
      const isStored = (_: unknown, k: number): boolean =>
        k === 0 || samples[k].step > 0 || !exceeds(Number(all.at(-1)), positions[k] * nIntervals);
      const steps = samples.filter(isStored).map(({ step }) => step);
      return { grid: { axis: budget.axis, positions: positions.filter(isStored), steps }, samples };
    },
  };
}

function positionsIn(span: number, nIntervals: number, { axis }: Progress): readonly number[] {
  const halves = Array.from({ length: HALVINGS }, (_, k) => span / nIntervals / 2 ** (HALVINGS - k));
  const multiples = Array.from({ length: nIntervals - 1 }, (_, k) => (span * (k + 1)) / nIntervals);
  const positions = [0, ...halves, ...multiples, span];
  return [...new Set(axis === 'communicationRounds' ? positions.map(Math.floor) : positions)];
}

/** If a step changes only a few of many iterates, repeating the run is quicker than copying them. */
function isCheapToKeep({ optimizerRun: { x, touched = x.length } }: Training): boolean {
  return x.length <= FREE_COPY + COPIES_PER_CHANGE * touched;
}
