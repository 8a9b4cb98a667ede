/**
 * Lists in a dry run that checks indices. A list of vectors is a list of shapes; an item that is not known is
 * `undefined`, so that the length stays known. Lists are never changed in place.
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

/** The result of a call that takes a list of vectors. */
export function outlineOfListCall(
  { word, target }: InstructionOf<'call'>,
  args: readonly unknown[],
  around: Around,
): unknown {
  const list = args.find(Array.isArray);
  if (!list || target.form === 'vectors') return list;
  if (word.isStatic) return list.length;
  if (word.selectsItem) return args.length === 2 ? list[args[1] as number] : undefined;
  // Items of equal shape are combined like gathered vectors.
  const [first] = list;
  if (!first || !list.every((item) => item && haveSameShape(item, first))) return undefined;
  return word.joinsItems ? first : outlineOfCall(word, args.with(args.indexOf(list), first), around);
}
