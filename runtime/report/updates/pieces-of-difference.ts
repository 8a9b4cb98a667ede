/**
 * Splits a large difference into messages for another thread. A thread does nothing else while it receives a message,
 * which delays key presses in an editor if the message has ten thousand rows.
 */
import type { Difference } from './difference.ts';

/**
 * Applied in this order, the pieces have the effect of the whole; the values between are incomplete. `most`: numbers,
 * texts and other values without parts in a piece.
 */
export function* piecesOf(difference: Difference, most: number): Generator<Difference, void> {
  if (sizeOf(difference, most) <= most) {
    yield difference;
  } else if ('to' in difference) {
    const { to } = difference;
    yield { to: Array.isArray(to) ? [] : {} };
    if (Array.isArray(to)) yield* appending(to, 0, most);
    else
      yield* changing(
        Object.entries(to as object).map(([key, value]) => [key, { to: value }]),
        recordOf,
        most,
      );
  } else if ('length' in difference) {
    const { items, more } = difference;
    const length = difference.length - more.length;
    yield* changing(items, (changes) => ({ length, items: changes, more: [] }), most);
    yield* appending(more, length, most);
  } else {
    const { keys, gone } = difference;
    if (gone) yield { keys: {}, gone };
    yield* changing(Object.entries(keys), recordOf, most);
  }
}

type Change<K> = readonly [place: K, difference: Difference];

const recordOf = (changes: readonly Change<string>[]): Difference => ({ keys: Object.fromEntries(changes) });

/** `join` makes one difference of changes at several places. */
function* changing<K>(
  changes: readonly Change<K>[],
  join: (changes: readonly Change<K>[]) => Difference,
  most: number,
): Generator<Difference, void> {
  for (const group of groupsOf(changes, most)) {
    const [[place, difference]] = group;
    if (group.length > 1) yield join(group);
    else for (const piece of piecesOf(difference, most)) yield join([[place, piece]]);
  }
}

/** Adds items to a list that has `length` of them. */
function* appending(items: readonly unknown[], length: number, most: number): Generator<Difference, void> {
  let end = length;
  for (const group of groupsOf(items, most)) {
    const place = end;
    end += group.length;
    if (group.length > 1) {
      yield { length: end, items: [], more: group };
      continue;
    }
    // The first piece of a new value is a value.
    for (const piece of piecesOf({ to: group[0] }, most))
      yield 'to' in piece
        ? { length: end, items: [], more: [piece.to] }
        : { length: end, items: [[place, piece]], more: [] };
  }
}

/** Neighbours that have at most `most` values together; larger parts are alone. */
function* groupsOf<T>(parts: readonly T[], most: number): Generator<readonly T[], void> {
  let group: T[] = [];
  let size = 0;
  for (const part of parts) {
    const added = sizeOf(part, most);
    if (group.length > 0 && size + added > most) {
      yield group;
      group = [];
      size = 0;
    }
    group.push(part);
    size += added;
  }
  if (group.length > 0) yield group;
}

/** Stops counting above `most`. */
function sizeOf(value: unknown, most: number): number {
  if (typeof value !== 'object' || value === null) return 1;
  let size = 0;
  for (const part of Array.isArray(value) ? value : Object.values(value)) {
    size += sizeOf(part, most - size);
    if (size > most) break;
  }
  return size;
}
