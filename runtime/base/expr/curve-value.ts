/**
 * `loss[step: steps div 2]`, whose position is only known after the run, is read from the stored curve. Its expression is
 * a call of a function that files cannot name, and its value is looked up under a name that includes the position.
 */
import type { Expr } from '../../api/expr.ts';
import type { Progress, ProgressAxis } from '../../api/progress.ts';

export const CURVE_VALUE = '@';

export const curveValueCall = (metric: string, { axis, amount }: Progress<Expr>): Expr => ({
  op: 'call',
  fn: CURVE_VALUE,
  args: [{ op: 'name', name: metric }, { op: 'literal', value: axis }, amount],
});

/** `undefined` for any other expression. */
export function asCurveValue(expr: Expr): (Progress<Expr> & { readonly metric: string }) | undefined {
  if (expr.op !== 'call' || expr.fn !== CURVE_VALUE) return undefined;
  const [metric, axis, amount] = expr.args;
  if (metric.op !== 'name' || axis.op !== 'literal') return undefined;
  return { metric: metric.name, axis: axis.value as ProgressAxis, amount };
}

export const curveValueName = (metric: string, { axis, amount }: Progress): string =>
  ['', axis, amount, metric].join(CURVE_VALUE);

export function parseCurveValueName(name: string): (Progress & { readonly metric: string }) | undefined {
  if (!name.startsWith(CURVE_VALUE)) return undefined;
  const [, axis, amount, metric] = name.split(CURVE_VALUE);
  return { metric, axis: axis as ProgressAxis, amount: Number(amount) };
}
