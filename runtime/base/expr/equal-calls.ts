/** `sgd(0.1)` equals `sgd(lr: 0.1)`. An axis that has both still has two points, and each is selected by its text. */
import type { KindValue, Value } from '../../api/expr.ts';
import { isKindValue } from './evaluate.ts';
import { sameValue } from './same-value.ts';

export const kindsIn = (value: Value): readonly KindValue[] =>
  Array.isArray(value) ? value.flatMap(kindsIn) : isKindValue(value) ? [value] : [];

export function mapKinds(value: Value, map: (kind: KindValue) => KindValue): Value {
  if (Array.isArray(value)) return value.map((item) => mapKinds(item, map));
  return isKindValue(value) ? map(value) : value;
}

/** Whether one of `kinds` is the same call with another text. */
export const hasOtherSpelling = (kind: KindValue, kinds: readonly KindValue[]): boolean =>
  kinds.some((other) => other.label !== kind.label && sameValue(other, kind));

/** Sets `writtenLabel` for such calls in the rows of a `vary` line. */
export function withEqualCallsApart(rows: readonly (readonly Value[])[]): readonly (readonly Value[])[] {
  const labelsByAxis = rows[0].map((_, i) => {
    const kinds = [...new Map(rows.flatMap((row) => kindsIn(row[i])).map((kind) => [kind.label, kind])).values()];
    return new Set(kinds.filter((kind) => hasOtherSpelling(kind, kinds)).map(({ label }) => label));
  });
  if (labelsByAxis.every(({ size }) => size === 0)) return rows;
  return rows.map((row) =>
    row.map((value, i) =>
      mapKinds(value, (kind) => (labelsByAxis[i].has(kind.label) ? { writtenLabel: kind.label, ...kind } : kind)),
    ),
  );
}
