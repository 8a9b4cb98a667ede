/** Elaborates `x = v`, and updates such as `x[i] += v`. */
import type { AstNode } from 'langium';
import type { BodyStatement } from '../../../runtime/api/body.ts';
import type { Expr } from '../../../runtime/api/expr.ts';
import * as ast from '../../generated/ast.ts';
import { updateOf } from '../../syntax/lowering.ts';
import { BROKEN, type Context, constantOf, type Elaborated, sourceText } from '../context.ts';
import { simpleError } from '../issues.ts';
import { numberState } from '../methods/vector-hints.ts';
import { PURE_NUMBER, type Type } from '../types.ts';
import { elaborate, elaborateAs } from '../values/elaborate-expression.ts';
import { hasEffects } from '../values/has-effects.ts';
import { elaborateTarget } from './elaborate-target.ts';
import { indicesOf } from './items.ts';
import { inferItemType } from './list-operations.ts';

/**
 * Empty after an error. An update reads its indices twice, so a `let` before it stores each index that has effects.
 * All of these statements have the number `at`.
 */
export function elaborateAssignment(node: ast.Assignment, at: number, context: Context): readonly BodyStatement[] {
  const update = updateOf(node);
  const target = elaborateTarget(node.target, context);
  if (!target) {
    elaborate(update?.right ?? node.value, context);
    return [];
  }
  const stored: BodyStatement[] = [];
  const indices = target.indices.map((value, i): Expr => {
    if (!update || !hasEffects(value)) return value;
    const name = `index ${i} of ${target.name}`;
    stored.push({ at, do: 'let', name, value });
    return { op: 'name', name };
  });
  const inner = update ? { ...context, operands: withIndices(update.left, indices) } : context;
  const value = assignable(node.value, { type: target.type, what: `\`${sourceText(node.target)}\`` }, inner);
  inferItemType(node, target, value, context);
  return value.expr ? [...stored, { at, do: 'assign', name: target.name, indices, value: value.expr }] : [];
}

const withIndices = (place: ast.Expression, indices: readonly Expr[]): ReadonlyMap<AstNode, Elaborated> =>
  new Map(indexNodes(place).map((node, i) => [node, { type: PURE_NUMBER, expr: indices[i] }]));

const indexNodes = (place: ast.Expression): readonly ast.Expression[] =>
  ast.isIndex(place) ? [...indexNodes(place.target), ...indicesOf(place)] : [];

/** A constant number may stand for a vector: every component gets it. */
function assignable(node: ast.Expression, expected: { type: Type; what: string }, context: Context): Elaborated {
  if (expected.type.is !== 'vector') return elaborateAs(node, expected, context);
  const found = elaborate(node, context);
  const isFilling = found.type.is === 'number' && typeof constantOf(found.expr) === 'number';
  if (found.type.is === 'vector' || found.type.is === 'unknown' || isFilling) return found;
  const message = `${expected.what} takes a vector, found ${found.type.is === 'number' ? 'a scalar' : `a ${found.type.is}`}`;
  const target = ast.isAssignment(node.$container) ? node.$container.target : undefined;
  const hint =
    found.type.is === 'number'
      ? (numberState(target) ?? `for all components, write \`${sourceText(node)} + zeros()\``)
      : undefined;
  context.report({ ...simpleError('type/mismatch', message, hint), spot: { node } });
  return BROKEN;
}
