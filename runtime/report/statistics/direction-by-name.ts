/** `min(valError, over: lr)` selects the best value by the name of its metric, if no direction is stated. */

import type { Expr } from '../../api/expr.ts';
import type { Direction } from '../../api/run.ts';
import { metricDirection } from '../../charts/drawing/metric-direction.ts';

export const BEST_FOLDS = { lower: 'min', higher: 'max' } as const;

/** The direction that the name of a metric suggests, if `fold` selects the best value in that direction. */
export function directionByName(fold: string, metric: string): Direction | undefined {
  const better = metricDirection({ label: metric, unit: '' });
  return better && BEST_FOLDS[better] === fold ? better : undefined;
}

/** The single name that a fold reads, without the selections of points and the means around it. */
export function foldedName(fold: string, target: Expr): string | undefined {
  if (target.op === 'at' || (target.op === 'fold' && ['mean', fold].includes(target.fn)))
    return foldedName(fold, target.target);
  return target.op === 'name' ? target.name : undefined;
}
