/** Names the points of a chart whose runs missed their target, diverged, failed or were stopped. */
import type { ChartModel } from '../../api/report.ts';
import { incompleteText } from '../../charts/drawing/incomplete-text.ts';
import { namingAxes } from '../results/finished-points.ts';
import type { Results } from '../results/results.ts';
import { describeOutcomes } from '../statistics/outcomes.ts';

export function incompleteRuns(
  points: Iterable<number>,
  results: Results,
  model?: ChartModel,
): ReturnType<typeof incompleteText> {
  const found = [...points].flatMap((point) => {
    const outcome = describeOutcomes(results.outcomesAt(point));
    return outcome ? [{ point, outcome }] : [];
  });
  if (found.length === 0) return undefined;
  const axes = namingAxes(results);
  // A searched setting that a trial does not use is NaN.
  const usedAt = (point: number) =>
    new Set([...axes].filter((axis) => !Number.isNaN(results.grid.valueAt(point, axis))));
  return incompleteText(
    found
      .sort((a, b) => a.point - b.point)
      .map(({ point, outcome }) => ({ name: results.describePoint(point, usedAt(point)), outcome })),
    model,
  );
}
