/** The expression of `lowerIsBetter(value)` and `higherIsBetter(value)`. */
import type { Expr } from '../../api/expr.ts';
import type { Direction } from '../../api/run.ts';

export const withDirection = (value: Expr, better: Direction): Expr => ({
  op: 'apply',
  params: ['value'],
  args: [value],
  body: { op: 'name', name: 'value' },
  better,
});
