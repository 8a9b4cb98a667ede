/** Compiles assignments. Lists are values: each variable owns a copy, which it can change in place. */

import type { BodyStatement } from '../../api/body.ts';
import type { Expr } from '../../api/expr.ts';
import { listCallName } from '../expr/call-names.ts';
import { asList } from '../expr/list-functions.ts';
import { indexHint } from '../expr/lists.ts';
import { type BodyRuntime, compile, drawsRandomly, type Slots, slotOf } from './compile-expr.ts';
import { BodyError, type Frame, type Run, spend } from './interpreter.ts';
import { checkListLength, keptCopy } from './list-memory.ts';

type Assignment = Extract<BodyStatement, { do: 'assign' }>;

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
        const message = `expected an index in 0 .. ${list.length - 1} of \`${name}\`, found ${index}${indexHint(index)}`;
        throw new BodyError('body/index', at, message);
      }
    }
    list[index] = value(frame, list[index]);
  };
}

/** `list = list + items` appends in place, so that a list is built in linear time. */
function compileValue(
  { name, indices, value }: Assignment,
  slots: Slots,
  runtime: BodyRuntime,
): (frame: Frame, replaced: unknown) => unknown {
  const { interpreter } = runtime;
  const isAppend =
    value.op === 'call' &&
    value.fn === listCallName('+') &&
    JSON.stringify(accessPath(value.args[0])) === JSON.stringify([name, ...indices]) &&
    !drawsRandomly(value.args[0], runtime);
  if (!isAppend || runtime.iterated?.includes(name)) {
    const compiled = compile(value, slots, runtime);
    return (frame, replaced) => keptCopy(interpreter, compiled(frame), replaced);
  }
  const [left, right] = value.args.map((arg) => compile(arg, slots, runtime));
  return (frame) => {
    const list = asList(left(frame), '+') as unknown[];
    // Only the items are kept, and not the list around them.
    const items = asList(keptCopy(interpreter, right(frame), []), '+');
    spend(interpreter, items.length);
    checkListLength(list.length + items.length);
    for (const item of items) list.push(item);
    return list;
  };
}

/** The name and the indices of `a[i][j]`. */
const accessPath = (expr: Expr): readonly (string | Expr)[] =>
  expr.op === 'index' ? [...accessPath(expr.target), ...expr.indices] : [expr.op === 'name' ? expr.name : expr];
