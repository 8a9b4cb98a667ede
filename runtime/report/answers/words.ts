/** Phrases that the answers of several operations share. */
import { formatQuantity, withCommas } from '../../base/units/format.ts';

export const quoted = (name: string): string => `\`${name}\``;

/** Formats a number with three significant digits. */
export const rounded = (value: number, unit = ''): string => withCommas(formatQuantity(value, unit, 3));

/** `1 run`, `1,200 steps`. */
export const counted = (n: number, noun: string): string => `${withCommas(n)} ${noun}${n === 1 ? '' : 's'}`;

/** `0.31 %` */
export const relativeGap = (a: number, b: number): string =>
  `${rounded(Number((100 * Math.abs(b / a - 1)).toPrecision(2)))} %`;

/** Compares a longer time with the shortest: `needs 2.8 times as long`, `needs 4.1 % longer`. */
export function longerThan(shortest: number, other: number): string {
  const ratio = other / shortest;
  if (!Number.isFinite(ratio)) return 'needs longer';
  return ratio < 1.5 ? `needs ${relativeGap(shortest, other)} longer` : `needs ${rounded(ratio)} times as long`;
}
