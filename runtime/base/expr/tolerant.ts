/** Comparisons of results, for which numbers that differ only by rounding are equal. Simulations compare exactly. */
import type { FunctionDefinition } from '../../api/body.ts';
import type { BinaryOperator, Expr } from '../../api/expr.ts';
import { compareWithinRounding, equalWithinRounding } from '../numbers/rounding.ts';
import { OPERATORS } from './operators.ts';
import { sameValue } from './same-value.ts';
import { mapParts } from './walk.ts';

export function compareTolerantly(operator: BinaryOperator, left: unknown, right: unknown): boolean {
  if (operator === '==' || operator === '!=') return areEqual(left, right) === (operator === '==');
  return OPERATORS[operator]?.apply(compareWithinRounding(left as number, right as number), 0) === 1;
}

function areEqual(a: unknown, b: unknown): boolean {
  if (Array.isArray(a) && Array.isArray(b)) return a.length === b.length && a.every((item, i) => areEqual(item, b[i]));
  return typeof a === 'number' && typeof b === 'number' ? equalWithinRounding(a, b) : sameValue(a, b);
}

/** The strict forms stay exact, because files have strict claims that hold by less than the tolerance. */
const TOLERANT: ReadonlySet<BinaryOperator> = new Set(['<=', '>=', '==']);

/** Marks these comparisons in an expression and in the functions that it calls, but not in the arguments of kinds. */
export function withTolerance(expr: Expr): Expr {
  if (expr.op === 'kind') return expr;
  const inner = mapParts(expr, withTolerance);
  if (inner.op === 'apply') return { ...inner, body: withTolerance(inner.body) };
  if (inner.op === 'call' && inner.definition) return { ...inner, definition: tolerantDefinition(inner.definition) };
  return inner.op === 'binary' && TOLERANT.has(inner.operator) ? { ...inner, isTolerant: true } : inner;
}

/** Compiled functions and their results are cached by the identity of their definition. */
const definitions = new WeakMap<FunctionDefinition, FunctionDefinition>();

function tolerantDefinition(definition: FunctionDefinition): FunctionDefinition {
  const tolerant = definitions.get(definition) ?? (inStatements(definition) as FunctionDefinition);
  definitions.set(definition, tolerant).set(tolerant, tolerant);
  return tolerant;
}

function inStatements(part: unknown): unknown {
  if (typeof part !== 'object' || part === null) return part;
  if (Array.isArray(part)) return part.map(inStatements);
  if ('op' in part) return withTolerance(part as Expr);
  return Object.fromEntries(Object.entries(part).map(([name, value]) => [name, inStatements(value)]));
}
