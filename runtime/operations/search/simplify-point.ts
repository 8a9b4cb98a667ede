/**
 * Finds the searched axes that a run does not read at a point: the momentum if the optimizer has none. They follow from an evaluation of the
 * operation, so that a file declares no conditions, and equal runs are one point.
 */
import type { Experiment } from '../../api/plan.ts';
import { EvaluationError } from '../../base/expr/evaluate.ts';
import type { SearchedSpace } from '../../report/search/searched-space.ts';
import type { Point } from '../../search/space.ts';
import { createSpecAt } from '../spec-at-point.ts';
import { type OtherValue, scopeOfPoint } from './scope-of-point.ts';

/** `undefined` if the run reads all axes at every point. `variedValue` gives the values of the varied axes. */
export function simplifier(
  experiment: Experiment,
  searched: SearchedSpace,
  variedValue: OtherValue,
): ((point: Point) => Point) | undefined {
  const { groups } = searched;
  const hasChoices = groups.some((group) => group.searched?.form === 'values' && group.searched.choices);
  if (!hasChoices && !hasCondition([experiment.run, experiment.columns])) return undefined;
  const specAt = createSpecAt(experiment);
  return (point) => {
    const read = new Set<string>();
    try {
      specAt(scopeOfPoint(experiment, searched, point, variedValue, read), 0);
    } catch (error) {
      if (!(error instanceof EvaluationError)) throw error;
      return point;
    }
    return point.map((value, i) => (groups[i].axes.some(({ name }) => read.has(name)) ? value : null));
  };
}

/** Only these leave out a part of an expression. */
export function hasCondition(part: unknown): boolean {
  if (typeof part !== 'object' || part === null) return false;
  const { op, operator } = part as { readonly op?: unknown; readonly operator?: unknown };
  return op === 'if' || operator === 'and' || operator === 'or' || Object.values(part).some(hasCondition);
}
