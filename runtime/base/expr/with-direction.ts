/** The expression of `lowerIsBetter(value)` and `higherIsBetter(value)`. */
import type { Expr } from '../../api/expr.ts';
import type { Direction } from '../../api/run.ts';
import { mapParts } from './walk.ts';

export const withDirection = (value: Expr, better: Direction): Expr => ({
  op: 'apply',
  params: ['value'],
  args: [value],
  body: { op: 'name', name: 'value' },
  better,
});

export const withoutDirections = (expr: Expr): Expr =>
  expr.op === 'apply' && expr.better ? withoutDirections(expr.args[0]) : mapParts(expr, withoutDirections);
