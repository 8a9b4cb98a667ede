/** Elaborates `a < b < c`. It is `a < b and b < c`, unless a second evaluation of `b` would change the run. */
import type { Expr } from '../../../runtime/api/expr.ts';
import type { Chain } from '../../syntax/lowering.ts';
import type { Context, Elaborated } from '../context.ts';
import { labelAt } from '../lines/labelled-axis.ts';
import { elaborate, elaborateBinary } from './elaborate-expression.ts';
import { hasEffects } from './has-effects.ts';

const PARAMS = ['first', 'middle', 'last'] as const;

export function elaborateChain(node: Chain, context: Context): Elaborated {
  const operand = node.left.right;
  const middle = labelAt(operand, context) ?? elaborate(operand, context);
  let hasError = false;
  const report: Context['report'] = (issue) => {
    // Both comparisons can refuse the middle operand.
    if (hasError && issue.spot.node === operand) return;
    hasError ||= issue.severity === 'error';
    context.report(issue);
  };
  const { type, expr } = elaborateBinary(node, { ...context, report, operands: new Map([[operand, middle]]) });
  return { type, expr: expr && middle.expr && hasEffects(middle.expr) ? asFunctionCall(expr) : expr };
}

/** Passes the three operands to a function, which evaluates each of them once, from left to right. */
function asFunctionCall(both: Expr): Expr {
  if (both.op !== 'binary' || both.left.op !== 'binary' || both.right.op !== 'binary') return both;
  const [first, middle, last] = PARAMS.map((name): Expr => ({ op: 'name', name }));
  const left = { ...both.left, left: first, right: middle };
  const right = { ...both.right, left: middle, right: last };
  const args = [both.left.left, both.left.right, both.right.right];
  return { op: 'apply', params: PARAMS, args, body: { ...both, left, right } };
}
