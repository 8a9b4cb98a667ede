/**
 * Generates JavaScript for the innermost loop of a hot list comprehension, which is several times faster than closures. The
 * code consists of templates and indices only, never of names or numbers from a file.
 */

import type { Expr } from '../../api/expr.ts';
import { itemAt } from '../expr/lists.ts';
import { OPERATORS } from '../expr/operators.ts';
import { sameValue } from '../expr/same-value.ts';
import { partsOf } from '../expr/walk.ts';
import type { Items } from './compile-expr.ts';
import type { Frame } from './interpreter.ts';

const INFIX = new Map(
  Object.entries({ and: '&&', or: '||', '+': '+', '-': '-', '*': '*', '<': '<', '<=': '<=', '>': '>', '>=': '>=' }),
);

/** Calls `keep` for each of the `items` that passes the condition, with the loop variable set in the frame. */
export type Filter = (frame: Frame, items: Items, keep: () => void) => void;

/** `undefined` if the condition has more than operators and indices, or if generated code is forbidden. */
export function generateFilter(filter: Expr, loopSlot: number, slotOf: (name: string) => number): Filter | undefined {
  const constants: unknown[] = [];
  const constant = (value: unknown): string => `c${constants.push(value) - 1}`;
  const variables: string[] = [];
  const variable = (initial = '0'): string => {
    const name = `v${variables.length}`;
    variables.push(`${name} = ${initial}`);
    return name;
  };
  const item = (list: string, index: string): string => {
    const [a, i] = [variable(), variable()];
    const valid = `Array.isArray(${a}) && typeof ${i} === 'number' ? ${a}[${i}] : undefined`;
    return `(${a} = ${list}, ${i} = ${index}, (${valid}) ?? ${constant(itemAt)}(${a}, ${i}))`;
  };
  const sourceOf = (expr: Expr): string | undefined => {
    if (expr.op === 'literal') return constant(expr.value);
    if (expr.op === 'name') return slotOf(expr.name) === loopSlot ? 'item' : variable(`frame[${slotOf(expr.name)}]`);
    const parts = partsOf(expr).map(sourceOf);
    if (!parts.every((part) => part !== undefined)) return undefined;
    if (expr.op === 'index') return parts.reduce(item);
    if (expr.op === 'unary') return `(${expr.operator === 'not' ? '!' : '-'}${parts[0]})`;
    if (expr.op !== 'binary' || expr.isTolerant) return undefined;
    const { operator } = expr;
    if (INFIX.has(operator)) return `(${parts[0]} ${INFIX.get(operator)} ${parts[1]})`;
    const apply = operator === '==' || operator === '!=' ? sameValue : OPERATORS[operator]?.apply;
    return apply && `(${operator === '!=' ? '!' : ''}${constant(apply)}(${parts.join()}))`;
  };
  const source = sourceOf(filter);
  if (source === undefined) return undefined;
  const text = `return (frame, items, keep) => {
    let ${['item', ...variables].join()};
    for (let i = 0; i < items.length; i++) {
      item = items.at(i);
      if (${source}) { frame[${loopSlot}] = item; keep(); }
    }
  }`;
  try {
    return new Function(...constants.map((_, i) => `c${i}`), text)(...constants);
  } catch (error) {
    if (error instanceof EvalError) return undefined;
    throw error;
  }
}
