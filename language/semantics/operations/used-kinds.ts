/** The kinds that the points of an experiment have. The text can name others, as in the unused branch of a condition. */

import { isOperation } from '../../../runtime/api/operations.ts';
import type { Column, Experiment } from '../../../runtime/api/plan.ts';
import { namesRead } from '../../../runtime/base/expr/walk.ts';
import { combinations, picksOf, type Varied, valueAt } from '../values/picks.ts';
import type { IsUsed } from './metrics-of.ts';

/** A larger grid is not evaluated within a key press. */
const MAX_PICKS = 100;

/** `undefined` unless the experiment is a training. */
export function usedKinds(
  run: Experiment['run'],
  varied: readonly Varied[],
  columns: readonly Column[],
): IsUsed | undefined {
  const used = new Set<string>();
  const seen = new Set<unknown>();
  // Values and the expressions in their bodies name a kind in the same way.
  const add = (part: unknown): void => {
    if (typeof part !== 'object' || part === null || seen.has(part)) return;
    seen.add(part);
    if ('category' in part && 'kind' in part) used.add(`${part.category} ${part.kind}`);
    for (const inner of Object.values(part)) add(inner);
  };
  if (!isOperation('train', run)) return undefined;
  for (const expr of [run.problem, run.optimizer, run.workers]) {
    if (!expr) continue;
    const names = namesRead([expr], columns);
    const lines = varied.filter(({ group }) => group.axes.some(({ name }) => names.has(name)));
    const isKnown = !lines.some(({ vary }) => vary.searched) && combinations(lines, names) <= MAX_PICKS;
    if (isKnown) for (const pick of picksOf(lines, names)) add(valueAt(expr, pick, columns) ?? expr);
    else add([expr, varied.map(({ group }) => group)]);
  }
  return ({ category, name }) => used.has(`${category} ${name}`);
}
