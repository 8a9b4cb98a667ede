/** Finds the number of significant digits with which different values are printed differently. */
import { equalWithinRounding } from '../numbers/rounding.ts';
import { DIGITS, formatQuantity, SYSTEMS } from './format.ts';

export const MAX_DIGITS = 15;

/** At least `least`. Values that differ only by rounding may look equal. `unit` is as in `formatQuantity`. */
export function distinctDigits(values: readonly unknown[], unit: string, least = DIGITS): number {
  const sorted = values.filter((value): value is number => Number.isFinite(value)).sort((a, b) => a - b);
  const distinct = sorted.filter((value, i) => i === 0 || !equalWithinRounding(value, sorted[i - 1]));
  // 1 GB and 953.7 MiB are different texts, but do not say which is larger.
  const systems = SYSTEMS.get(unit) ?? [unit];
  for (let digits = least; digits < MAX_DIGITS; digits++) {
    const differIn = (system: string): boolean =>
      new Set(distinct.map((value) => formatQuantity(value, system, digits))).size === distinct.length;
    if (systems.every(differIn)) return digits;
  }
  return MAX_DIGITS;
}

/** For a value beside its limit. If they are close, a further digit shows by how much: 1.75007 s instead of 1.7501 s. */
export function digitsBeside(value: number | null, limit: number | undefined, unit: string): number {
  const digits = distinctDigits([value, limit], unit);
  return digits === DIGITS ? DIGITS : distinctDigits([value, limit], unit, digits + 1);
}

/** A different label for each value. Texts stay as they are. */
export function distinctLabels(values: readonly (number | string)[], unit: string, least = DIGITS): string[] {
  const digits = distinctDigits(values, unit, least);
  return values.map((value) => (typeof value === 'number' ? formatQuantity(value, unit, digits) : value));
}
