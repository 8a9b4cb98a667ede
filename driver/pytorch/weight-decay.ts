/** Finds the parameter of a body that is its weight decay, so that the option `weight_decay` of PyTorch can set it. */
import type { Body } from '../../runtime/api/body.ts';
import type { Expr } from '../../runtime/api/expr.ts';
import { allExprs, isName } from './body-queries.ts';

/** The name alone is no evidence: `decay` is also the factor of a moving average. */
const LIKELY_NAME = /decay|^lam|^l2|^reg|penalty/i;

const factorsOf = (expr: Expr): readonly Expr[] =>
  expr.op === 'binary' && expr.operator === '*' ? [expr.left, expr.right].flatMap(factorsOf) : [expr];

const hasFactor = (expr: Expr, name: string): boolean => factorsOf(expr).some((factor) => isName(factor, name));

/** Whether the expression is `a - lr * decay * x`, `decay * x + gradient` or `(1 - lr * decay) * x`. */
function decaysWith(expr: Expr, name: string): boolean {
  if (expr.op !== 'binary') return false;
  const { operator, left, right } = expr;
  const isTerm = (term: Expr): boolean => hasFactor(term, name) && hasFactor(term, 'x');
  const shrinks = (factor: Expr): boolean =>
    factor.op === 'binary' && factor.operator === '-' && factor.left.op === 'literal' && hasFactor(factor.right, name);
  if (operator === '*') return (shrinks(left) && isName(right, 'x')) || (isName(left, 'x') && shrinks(right));
  return (operator === '+' || operator === '-') && (isTerm(right) || (isTerm(left) && isName(right, 'gradient')));
}

/** The only one of `params` that the body uses for nothing but to pull the weights toward 0. */
export function weightDecayOf({ statements }: Body, params: readonly string[]): string | undefined {
  const exprs = allExprs(statements);
  const found = params.filter((name) => {
    const nUses = exprs.filter((expr) => isName(expr, name)).length;
    return LIKELY_NAME.test(name) && nUses > 0 && exprs.filter((expr) => decaysWith(expr, name)).length === nUses;
  });
  return found.length === 1 ? found[0] : undefined;
}
