/**
 * What a change gains over the unchanged training with the same seed. Gains are logarithms of factors.
 *
 * Learning is measured in the steps to the target. If both runs miss it or there is none, the measure is the loss over
 * the last quarter, or the steps to the unchanged loss if it ends 2 % lower. Until the loss has fallen to about a
 * third, the factor compares how far it has fallen: from 2.3, a loss of 2.1 instead of 2.2 is a large gain. With `until
 * ... every`, only the gap between the ranges of two runs counts as a gain in steps.
 */

import type { RerunPlan, TrainingChange } from '../../../api/training-explanation.ts';
import { sampleMean } from '../../../base/numbers/sample-mean.ts';
import { meanOutcome, type Rerun } from './read-rerun.ts';
import { hasTimeBudget } from './rerun-experiment.ts';

const NEGLIGIBLE_FALL = 0.02;
/** Exceeds every gain in a loss or a time. */
const ARRIVAL_GAIN = 1000;

export type RerunPair = readonly [before: Rerun, after: Rerun];

export function paceGain([{ outcome: before }, { outcome: after }]: RerunPair): number {
  if (!before.time || !after.time || before.diverged || after.diverged) return 0;
  return Math.log(before.time / before.steps / (after.time / after.steps)) || 0;
}

/**
 * `fall` is the logarithm of the factor by which the loss has fallen. While it is small, ratios of the fall count: a loss
 * of 2.1 instead of 2.2 is twice the progress from 2.3.
 */
function progressOf(fall: number): number {
  const shifted = Math.max(0, fall) + NEGLIGIBLE_FALL;
  return shifted < 1 ? Math.log(shifted) : shifted - 1;
}

/** Compares the steps to the target, or else the losses near the end. */
export function levelGain([before, after]: RerunPair): number {
  if (!before.outcome.reached && !after.outcome.reached)
    return progressOf(before.start - after.tail) - progressOf(before.start - before.tail);
  if (!after.outcome.reached) return -levelGain([after, before]);
  const savedBy = ({ outcome: fast }: Rerun, { outcome: slow }: Rerun): number =>
    Math.max(0, Math.log(Math.max(1, slow.earliest?.steps ?? slow.steps) / Math.max(1, fast.steps)));
  // Between two tests, only the gap between the ranges counts.
  const inSteps = savedBy(after, before) - savedBy(before, after);
  // The steps of a run that has missed the target are only a lower bound.
  return before.outcome.reached ? inSteps : Math.max(inSteps, before.end - after.end);
}

/** A loss with a floor hardly falls, so the steps to the loss of the unchanged run also count. */
export function learningGain(pair: RerunPair): number {
  const [before, after] = pair;
  const gain = levelGain(pair);
  const isLower = before.tail < before.start && after.tail < before.tail - NEGLIGIBLE_FALL;
  if (!isLower || before.outcome.reached || after.outcome.reached) return gain;
  // Noise must not help: the unchanged run only has to touch the loss, and the changed run has to stay below it.
  const touched = before.samples.find(({ level }) => level <= before.tail);
  const kept = stepsToStayBelow(after, before.tail);
  return touched && kept ? Math.max(gain, Math.log(touched.step / kept)) : gain;
}

/** The first stored step from which no sample exceeds the limit. */
export const stepsToStayBelow = ({ samples }: Rerun, limit: number): number | undefined =>
  samples.at(samples.findLastIndex(({ level }) => level > limit) + 1)?.step;

/**
 * The gain in the criterion by which a sweep of this training names its winner: the cost of the target or of a
 * common loss, or the final loss. It orders the changes of both lists.
 */
export function criterionGain(plan: RerunPlan, pairs: readonly RerunPair[]): number {
  const [before, after] = [0, 1].map((side) => meanOutcome(pairs.map((pair) => pair[side])));
  const [costBefore, costAfter] = [0, 1].map((side) => sampleMean(pairs.map((pair) => pair[side].cost)));
  const hasCost = costBefore > 0 && costAfter > 0;
  const inSteps = Math.log(Math.max(1, before.steps) / Math.max(1, after.steps));
  const inCost = hasCost ? Math.log(costBefore / costAfter) : inSteps;
  if (after.nReached > 0) return (ARRIVAL_GAIN * (after.nReached - before.nReached)) / pairs.length + inCost;
  const inLoss = sampleMean(pairs.map(([unchanged, changed]) => unchanged.end - changed.end));
  const hasBudget = plan.spec.stop.budget !== undefined || hasTimeBudget(plan) || plan.costMetric === 'steps';
  if (!hasCost || hasBudget || plan.hasTarget || before.nDiverged > 0) return inLoss;
  const gain = inCost - inSteps + sampleMean(pairs.map(stepsGain));
  // A lower rate can pass the common loss later, and still end lower at the same cost.
  return inLoss > 0 && inCost >= 0 ? Math.max(gain, 0) : gain;
}

/** Over the seeds with which neither run has diverged. */
export function testHarmOf(pairs: readonly RerunPair[]): TrainingChange['testHarm'] {
  const tested = pairs.flatMap(([{ test: before }, { test: after }]) => (before && after ? [{ before, after }] : []));
  if (tested.length === 0) return undefined;
  const from = sampleMean(tested.map(({ before }) => before.loss));
  const to = sampleMean(tested.map(({ after }) => after.loss));
  const margin = sampleMean(tested.map(({ before }) => before.margin));
  return to - from > margin ? { from, to: Number.isFinite(to) ? to : null } : undefined;
}

/** In the steps to the higher of the two final losses. */
function stepsGain(pair: RerunPair): number {
  const [before, after] = pair;
  if (after.end > before.end) return -stepsGain([after, before]);
  if (before.end >= before.start) return levelGain(pair);
  // As in `learningGain`, the lower curve has to stay below that loss.
  const touched = crossing(
    before,
    before.samples.findIndex(({ level }) => level <= before.end),
    before.end,
  );
  const kept = crossing(after, after.samples.findLastIndex(({ level }) => level > before.end) + 1, before.end);
  return Math.max(0, Math.log(touched / kept));
}

/** The step at which the curve passes `limit` on its way to the sample with this index. */
function crossing({ samples, outcome }: Rerun, index: number, limit: number): number {
  if (index < 0 || index >= samples.length) return outcome.steps;
  if (index === 0) return 1;
  const [above, below] = samples.slice(index - 1);
  return Math.ceil(above.step + ((below.step - above.step) * (above.level - limit)) / (above.level - below.level));
}
