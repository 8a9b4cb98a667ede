/** Formats values for table cells, tooltips and claims: rounded, exact and short. */
import type { Cell } from '../../api/report.ts';
import { formatQuantity } from '../../base/units/format.ts';

/** `16 GB/s`, `150 ns`, `multitree`, `true`; a dash for a missing value. */
export function readableCell(cell: Cell | undefined, unit: string): string {
  if (cell === null || cell === undefined) return '–';
  if (typeof cell === 'boolean') return String(cell);
  return typeof cell === 'number' ? formatQuantity(cell, unit) : cell;
}

/** All digits in the base unit: `0.00012345 s`; `undefined` for texts and missing values. */
export function exactCell(cell: Cell | undefined, unit: string): string | undefined {
  if (typeof cell !== 'number') return undefined;
  return unit ? `${cell} ${unit}` : String(cell);
}

/** For the cells of a heatmap; empty for a missing value. */
export function shortCell(value: number | null, unit: string, digits = 3): string {
  if (value === null) return '';
  const isLong = unit === '' && Math.abs(value) >= 1e5;
  return isLong
    ? value.toExponential(digits > 3 ? digits - 1 : 1).replace('e+', 'e')
    : formatQuantity(value, unit, digits);
}
