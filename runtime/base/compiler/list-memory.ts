/** Copies of lists, and the limits that keep lists from filling the memory before a body reaches its limit of statements. */

import { EvaluationError } from '../expr/evaluation-error.ts';
import { type Interpreter, spend } from './interpreter.ts';

const MAX_LIST_LENGTH = 2 ** 24;

/** Items in all variables together, including nested lists: about 500 MB. */
const MAX_HELD_ITEMS = 2 ** 26;
/** A small budget of statements, as in the checker, allows fewer. */
const HELD_PER_STATEMENT = 8;
/** An empty list takes the memory of this number of items. */
const LIST_OVERHEAD = 6;
/** Items that are copied in the time of one statement. */
const COPIES_PER_STATEMENT = 64;
/** Only a tuple mixes numbers and lists. */
const MAX_TUPLE_LENGTH = 64;

export function checkListLength(length: number): void {
  if (length > MAX_LIST_LENGTH)
    throw new EvaluationError(`expected a list of at most ${MAX_LIST_LENGTH} items, found ${length}`);
}

const isLongAndFlat = (list: readonly unknown[]): boolean => list.length > MAX_TUPLE_LENGTH && !Array.isArray(list[0]);

export function copied(value: unknown): unknown {
  if (!Array.isArray(value)) return value;
  return isLongAndFlat(value) ? value.slice() : value.map(copied);
}

/** The memory of a copy, in items; 0 for other values than lists. Counting stops above the limit. */
export function sizeOfList(value: unknown): number {
  if (!Array.isArray(value)) return 0;
  let size = LIST_OVERHEAD + value.length;
  if (isLongAndFlat(value)) return size;
  for (let i = 0; i < value.length && size <= MAX_HELD_ITEMS; i++) size += sizeOfList(value[i]);
  return size;
}

/** Throws if this number of items does not fit beside those in the variables. */
export function checkRoom(interpreter: Interpreter, size: number): void {
  const held = interpreter.held + size;
  const allowed = HELD_PER_STATEMENT * Math.max(interpreter.limit, interpreter.left);
  if (allowed < MAX_HELD_ITEMS && held > allowed) spend(interpreter, held);
  if (held > MAX_HELD_ITEMS)
    throw new EvaluationError(`expected lists of at most ${MAX_HELD_ITEMS} items in total, found more`);
}

/** A copy of `value` for a variable or an item, where it takes the place of `replaced`. */
export function keptCopy(interpreter: Interpreter, value: unknown, replaced?: unknown): unknown {
  if (!Array.isArray(value)) return value;
  const size = sizeOfList(value);
  interpreter.held = Math.max(0, interpreter.held - sizeOfList(replaced));
  checkRoom(interpreter, size);
  spend(interpreter, Math.floor(size / COPIES_PER_STATEMENT));
  interpreter.held += size;
  return copied(value);
}
