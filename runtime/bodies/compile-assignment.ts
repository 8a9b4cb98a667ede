/** Compiles assignments. Lists are values: each variable owns a copy, which it can change in place. */

import type { BodyStatement } from '../api/body.ts';
import type { Expr } from '../api/expr.ts';
import { listCallName } from '../base/expr/call-names.ts';
import { asList } from '../base/expr/list-functions.ts';
import { negativeIndexHint } from '../base/expr/lists.ts';
import { findCall } from '../base/expr/walk.ts';
import { type BodyRuntime, type Compiled, checkListLength, compile, type Slots, slotOf } from './compile-expr.ts';
import { isRandomCall } from './functions/random-functions.ts';
import { BodyError, type Run, spend } from './interpreter.ts';

type Assignment = Extract<BodyStatement, { do: 'assign' }>;

export const copied = (value: unknown): unknown => (Array.isArray(value) ? value.map(copied) : value);

export function compileAssignment(statement: Assignment, slots: Slots, runtime: BodyRuntime): Run {
  const { name, indices, at } = statement;
  const value = compileValue(statement, slots, runtime);
  const slot = slotOf(slots, name);
  const path = indices.map((index) => compile(index, slots, runtime));
  return (frame) => {
    let list = frame;
    let index = slot;
    for (let depth = 0; depth < path.length; depth++) {
      list = list[index] as unknown[];
      index = path[depth](frame) as number;
      if (!Number.isInteger(index) || index < 0 || index >= list.length) {
        const message = `expected an index in 0 .. ${list.length - 1} of \`${name}\`, found ${index}${negativeIndexHint(index)}`;
        throw new BodyError('body/index', at, message);
      }
    }
    list[index] = value(frame);
  };
}

/** `list = list + items` appends in place, so that a list is built in linear time. */
function compileValue({ name, indices, value }: Assignment, slots: Slots, runtime: BodyRuntime): Compiled {
  const isAppend =
    value.op === 'call' &&
    value.fn === listCallName('+') &&
    JSON.stringify(accessPath(value.args[0])) === JSON.stringify([name, ...indices]) &&
    !findCall(value.args[0], isRandomCall);
  if (!isAppend || runtime.iterated?.includes(name)) {
    const compiled = compile(value, slots, runtime);
    return (frame) => copied(compiled(frame));
  }
  const [left, right] = value.args.map((arg) => compile(arg, slots, runtime));
  return (frame) => {
    const list = asList(left(frame), '+') as unknown[];
    const items = asList(copied(right(frame)), '+');
    spend(runtime.interpreter, items.length);
    checkListLength(list.length + items.length);
    for (const item of items) list.push(item);
    return list;
  };
}

/** The name and the indices of `a[i][j]`. */
const accessPath = (expr: Expr): readonly (string | Expr)[] =>
  expr.op === 'index' ? [...accessPath(expr.target), ...expr.indices] : [expr.op === 'name' ? expr.name : expr];
