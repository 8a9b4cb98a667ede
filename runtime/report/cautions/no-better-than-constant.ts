/**
 * Warns if even the best point predicts the test samples no better than a constant. If one class dominates, a constant
 * has an accuracy that looks good, so a comparison of accuracies also names a rival that does not beat it.
 *
 * Classes go by accuracy, unless the experiment asks about `testLoss`. If the criterion is a mean over an axis, that
 * mean counts. A comparison by `testAccuracy` gets this caution after any number of steps, and others from 20 steps on.
 */
import { warningNote } from '../../base/notes/note.ts';
import type { Reported } from '../answers/selection.ts';
import { counted, rounded } from '../answers/words.ts';
import { completePoints, hasTrained, measuredTestMetrics } from '../held-out/held-out.ts';
import { meanTestValue, type TestMetric, testValueText } from '../held-out/test-metrics.ts';
import { followedTarget } from '../question/question.ts';
import { type FinishedPoint, ranked } from '../results/finished-points.ts';
import { defineCaution, withPoint } from './caution.ts';

/** A model with this fraction of the constant's error is hardly better. */
const HARDLY_BETTER = 0.95;
/** A model with less than this fraction of the constant's test loss has learned, whatever its accuracy on a few samples. */
const CLEARLY_BETTER = 0.9;
/** A lower accuracy needs no warning beside a better model. */
const GOOD_LOOKING = 0.75;

export const noBetterThanConstant = defineCaution({
  find,
  word({ best, metric, over, hasRivals, nAlike }, reported) {
    const { nSamples = 0, [metric]: constant = 0 } = best.runs[0].constant ?? {};
    const value = Number(meanTestValue(best, metric));
    const ofLoss = best.runs[0].constant?.testAccuracy === undefined ? 'the mean label' : 'the class frequencies';
    const guess = metric === 'testAccuracy' ? 'the most frequent class' : ofLoss;
    const ofBest = hasRivals ? 'Even the best point' : 'The model';
    const subject = nAlike > 0 ? `The model${withPoint(best, reported)}` : ofBest;
    const verdict = `${subject} is ${best.value < 1 - 1e-9 ? 'hardly' : 'no'} better than a constant`;
    const others = nAlike > 1 ? ` The same holds for ${counted(nAlike - 1, 'other point')}.` : '';
    return warningNote(
      'training/constant',
      `${verdict}: its ${metric} on ${counted(nSamples, 'sample')} is ${testValueText(value)}${over.length > 0 ? ' on average' : ''}, and always predicting ${guess} gives ${rounded(constant)}.${others}`,
      { metric, value, constant, nSamples, ...(over.length > 0 && { over: over.join(', ') }) },
    );
  },
});

/**
 * Classes go by accuracy, because an overconfident model can still be useful. The axes over which the criterion takes a
 * mean count like seeds, so that one lucky draw does not hide the caution.
 */
function find(reported: Reported) {
  const { study, question, tried, isPartial } = reported;
  const metrics = measuredTestMetrics(reported);
  if (metrics.length === 0) return undefined;
  const points = completePoints(reported.points);
  const asked = followedTarget(question, study.experiment).metric;
  const asksAccuracy = ['testAccuracy', 'validationAccuracy'].includes(asked);
  // Methods with closed forms are compared after very few steps.
  const comparesAccuracy = !isPartial && tried.length > 1 && asksAccuracy;
  if (!hasTrained(reported) && !comparesAccuracy) return undefined;
  const criterion = question && study.results.quantities.resolve(question.metric.expr);
  const hasClasses = points.every(({ runs }) => runs[0].constant?.testAccuracy !== undefined);
  const metric: TestMetric = hasClasses && asked !== 'testLoss' ? 'testAccuracy' : 'testLoss';
  const hasOneConstant = new Set(points.map(({ runs }) => runs[0].constant?.[metric])).size === 1;
  const isMean = hasOneConstant && criterion?.op === 'fold' && criterion.fn === 'mean';
  const over = isMean ? [criterion.over ?? []].flat() : [];
  const candidates = over.length > 0 ? pooled(points, over) : points;
  const ranking = metrics.includes(metric) ? ranked(candidates, (point) => relativeError(point, metric)) : [];
  const [best] = ranking;
  const hasRivals = candidates.length > 1 || reported.points.length < tried.length;
  const hasLearned = (point: FinishedPoint): boolean => Number(relativeError(point, 'testLoss') || 1) < CLEARLY_BETTER;
  if (best?.value >= HARDLY_BETTER && (asksAccuracy || !hasLearned(best)))
    return { best, metric, over, hasRivals, nAlike: 0 };
  const alike = comparesAccuracy && over.length === 0 ? ranking.filter(onlyLooksGood) : [];
  return alike.length > 0 ? { best: alike[0], metric, over, hasRivals, nAlike: alike.length } : undefined;
}

/** `value` is the error relative to the constant. */
const onlyLooksGood = (point: FinishedPoint & { readonly value: number }): boolean =>
  point.value >= HARDLY_BETTER && Number(meanTestValue(point, 'testAccuracy')) >= GOOD_LOOKING;

/** Joins the runs of points that differ only in the axes `over`. */
function pooled(points: readonly FinishedPoint[], over: readonly string[]): readonly FinishedPoint[] {
  const groups = Map.groupBy(points, ({ runs }) =>
    JSON.stringify(Object.entries(runs[0].axes).filter(([name]) => !over.includes(name))),
  );
  return [...groups.values()].map((group) => ({ point: group[0].point, runs: group.flatMap(({ runs }) => runs) }));
}

/** 0 for a point without a reference, because it may be good. */
function relativeError(point: FinishedPoint, metric: TestMetric): number | undefined {
  const value = meanTestValue(point, metric);
  const constant = point.runs[0].constant?.[metric];
  if (value === undefined) return undefined;
  if (constant === undefined) return 0;
  return (metric === 'testLoss' ? value / constant : (1 - value) / (1 - constant)) || 0;
}
