/**
 * Lists in a dry run that checks indices. A list of vectors is a list of shapes; an item that is not known is
 * `undefined`, so that the length stays known. Lists are never changed in place.
 *
 * For example, a list of two 3 x 4 matrices is `[{ rows: 3, columns: 4 }, { rows: 3, columns: 4 }]`. After an assignment
 * at an unknown index it is `[undefined, undefined]`: the shapes are lost, but the index 2 is still reported as an error.
 */
import type { InstructionOf } from '../program.ts';
import { haveSameShape, type Shape } from '../tensor.ts';
import { checkIndex } from '../words/folds.ts';
import { type Around, outlineOfCall } from '../words/word.ts';

/** Longer lists are unknown, because each change copies them. */
const MAX_ITEMS = 256;

export const hasUnknownItems = (value: unknown): boolean =>
  Array.isArray(value) && value.some((item) => item === undefined || hasUnknownItems(item));

export const appendedTo = (list: unknown, item: unknown): unknown =>
  Array.isArray(list) && list.length < MAX_ITEMS ? [...list, item] : undefined;

/** @throws EvaluationError for an index that the list does not have. */
export function withItemSet(list: unknown, [index, ...rest]: readonly unknown[], item: unknown): unknown {
  if (!Array.isArray(list) || list.length > MAX_ITEMS) return undefined;
  if (typeof index !== 'number') return list.map(() => undefined);
  checkIndex(list.length, index);
  return list.with(index, rest.length > 0 ? withItemSet(list[index], rest, item) : item);
}

/** Applies `change` to the shape of a vector, or to each shape of a list. */
export const mapShapes = (value: unknown, change: (shape: Shape) => Shape | undefined): unknown =>
  Array.isArray(value) ? value.map((item) => mapShapes(item, change)) : value && change(value as Shape);

/**
 * What a dry run knows of the result of a predefined function (a `Word`) that takes a list of vectors. For a vector, that
 * is its outline: the shape without the components. `context` has the sizes of the model and the number of workers.
 *
 * For the list above, its length is 2, and its item 1 and its sum are both `{ rows: 3, columns: 4 }`. If the shapes of the
 * items differ, the sum is `undefined`.
 */
export function outlineOfListCall(
  { word: callee, target }: InstructionOf<'call'>,
  args: readonly unknown[],
  context: Around,
): unknown {
  const list = args.find(Array.isArray);
  if (!list || target.form === 'vectors') return list;
  if (callee.isStatic) return list.length;
  if (callee.selectsItem) return args.length === 2 ? list[args[1] as number] : undefined;
  // Items of equal shape are combined like gathered vectors.
  const [first] = list;
  if (!first || !list.every((item) => item && haveSameShape(item, first))) return undefined;
  return callee.joinsItems ? first : outlineOfCall(callee, args.with(args.indexOf(list), first), context);
}
