/**
 * Writes the updates of built-in rules with fused in-place operators, as `torch.optim` does. This halves their passes
 * over memory. Bodies of users keep their operators, so that they read as written.
 */
import type { Expr } from '../../runtime/api/expr.ts';
import { namesIn } from '../../runtime/base/expr/walk.ts';
import { BINDS, type Code, isTensor, operand } from './code.ts';

type Translate = (expr: Expr) => Code;

const sidesOf = (expr: Expr, operator: string): readonly [Expr, Expr] | undefined =>
  expr.op === 'binary' && expr.operator === operator ? [expr.left, expr.right] : undefined;

/** `number * vector` */
function scaled(expr: Expr, translate: Translate): { readonly factor: Code; readonly rest: Expr } | undefined {
  const [left, rest] = sidesOf(expr, '*') ?? [];
  const factor = left && translate(left);
  return factor && rest && !isTensor(factor) && !factor.mayBeTensor ? { factor, rest } : undefined;
}

/** The call that adds a term to a tensor, or subtracts it. */
function added(term: Expr, sign: '' | '-', translate: Translate): string {
  const signed = (factor: Code): string => (sign ? `-${operand(factor, BINDS.product)}` : factor.text);
  const [above, below] = sidesOf(term, '/') ?? [];
  const quotient = above && scaled(above, translate);
  if (quotient && below && isTensor(translate(below))) {
    return `addcdiv_(${translate(quotient.rest).text}, ${translate(below).text}, value=${signed(quotient.factor)})`;
  }
  const { factor, rest = term } = scaled(term, translate) ?? {};
  const [base, exponent] = sidesOf(rest, '^') ?? [];
  if (factor && base?.op === 'name' && exponent?.op === 'literal' && exponent.value === 2) {
    return `addcmul_(${translate(base).text}, ${translate(base).text}, value=${signed(factor)})`;
  }
  return `${sign ? 'sub_' : 'add_'}(${translate(rest).text}${factor ? `, alpha=${factor.text}` : ''})`;
}

/** The statement for `name = name - term` or `name = number * name [+ term]`; `undefined` for other assignments. */
export function inPlaceUpdate(name: string, target: string, value: Expr, translate: Translate): string | undefined {
  const isTarget = (expr: Expr): boolean => expr.op === 'name' && expr.name === name;
  const difference = sidesOf(value, '-');
  if (difference && isTarget(difference[0])) return `${target}.${added(difference[1], '-', translate)}`;
  const shrunk = scaled(value, translate);
  if (shrunk && isTarget(shrunk.rest)) return `${target}.mul_(${shrunk.factor.text})`;
  const [first, term] = sidesOf(value, '+') ?? [];
  const decay = first && scaled(first, translate);
  if (!decay || !term || !isTarget(decay.rest) || namesIn(term).has(name)) return undefined;
  return `${target}.mul_(${decay.factor.text}).${added(term, '', translate)}`;
}
