/**
 * Computes and applies the difference between two JSON values, since a report of ten thousand points changes by a few
 * rows at a time. Identical objects are not compared, and unchanged parts keep their identity, so that charts can
 * detect them with `===`.
 */

export type Difference =
  /** Replaces the whole value. */
  | { readonly to: unknown }
  /** For objects: changed and new keys, and removed ones. */
  | { readonly keys: Readonly<Record<string, Difference>>; readonly gone?: readonly string[] }
  /** For lists: the new length, changed items by index, and appended items. */
  | {
      readonly length: number;
      readonly items: readonly (readonly [number, Difference])[];
      readonly more: readonly unknown[];
    };

/** `undefined` if both are equal. Keys with the value `undefined` count as missing, as in JSON. */
export function differenceOf(before: unknown, after: unknown): Difference | undefined {
  if (Object.is(before, after)) return undefined;
  if (Array.isArray(before) && Array.isArray(after)) return listDifference(before, after);
  if (isRecord(before) && isRecord(after)) return recordDifference(before, after);
  return { to: after };
}

/** Does not modify `before`. */
export function withDifference(before: unknown, difference: Difference | undefined): unknown {
  if (difference === undefined) return before;
  if ('to' in difference) return difference.to;
  if ('length' in difference) {
    const list = (before as readonly unknown[]).slice(0, difference.length);
    for (const [place, item] of difference.items) list[place] = withDifference(list[place], item);
    for (const item of difference.more) list.push(item);
    return list;
  }
  const record: Record<string, unknown> = { ...(before as Readonly<Record<string, unknown>>) };
  for (const key of difference.gone ?? []) delete record[key];
  for (const [key, value] of Object.entries(difference.keys)) put(record, key, withDifference(own(record, key), value));
  return record;
}

function listDifference(before: readonly unknown[], after: readonly unknown[]): Difference | undefined {
  const items: (readonly [number, Difference])[] = [];
  const nBoth = Math.min(before.length, after.length);
  for (let place = 0; place < nBoth; place++) {
    const difference = differenceOf(before[place], after[place]);
    if (difference) items.push([place, difference]);
  }
  if (items.length === 0 && before.length === after.length) return undefined;
  return { length: after.length, items, more: after.slice(nBoth) };
}

function recordDifference(before: Json, after: Json): Difference | undefined {
  const keys: Record<string, Difference> = {};
  let isNew = false;
  for (const key of Object.keys(after)) {
    const difference = differenceOf(own(before, key), after[key]);
    if (!difference || after[key] === undefined) continue;
    put(keys, key, difference);
    isNew = true;
  }
  const gone = Object.keys(before).filter((key) => before[key] !== undefined && own(after, key) === undefined);
  if (!isNew && gone.length === 0) return undefined;
  return { keys, ...(gone.length > 0 && { gone }) };
}

type Json = Readonly<Record<string, unknown>>;

const isRecord = (value: unknown): value is Json =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Axes and columns can have any name, such as `constructor`. */
const own = (record: Json, key: string): unknown => (Object.hasOwn(record, key) ? record[key] : undefined);

function put(record: Record<string, unknown>, key: string, value: unknown): void {
  if (key === '__proto__')
    Object.defineProperty(record, key, { value, enumerable: true, writable: true, configurable: true });
  else record[key] = value;
}
