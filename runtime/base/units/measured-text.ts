/** The measured value of a claim, as every view prints it. */
import type { ClaimResult } from '../../api/report.ts';
import { equalWithinRounding } from '../numbers/rounding.ts';
import { digitsBeside } from './distinct-digits.ts';
import { DIGITS, formatQuantity, SYSTEMS } from './format.ts';

/** A value close to its limit has the limit's system of units: `shownAs`, or else the usual one. */
export const unitBesideLimit = ({
  unit,
  shownAs,
  digits = DIGITS,
}: Pick<ClaimResult, 'unit' | 'shownAs' | 'digits'>): string =>
  shownAs ?? (digits > DIGITS ? SYSTEMS.get(unit)?.[0] : undefined) ?? unit;

/** `14.6 s`, or for a claim with a tolerance `14.6 s (18.7 % above 12.3 s)`. Empty if there is no value. */
export function measuredText(
  { measured, unit, shownAs, sides, passed, digits = DIGITS }: ClaimResult,
  format: (value: number, unit: string, digits: number) => string = formatQuantity,
): string {
  if (measured === null) return '';
  if (!sides) return format(measured, unitBesideLimit({ unit, shownAs, digits }), digits);
  const shownUnit = shownAs ?? sides.unit;
  const ofSides = Math.max(digits, digitsBeside(sides.left, sides.right, shownUnit));
  const value = format(sides.left, shownUnit, ofSides);
  if (sides.left === sides.right || (passed && equalWithinRounding(sides.left, sides.right))) return value;
  const deviation = format(measured, unit === sides.unit ? shownUnit : unit, digits);
  return `${value} (${deviation} ${sides.left > sides.right ? 'above' : 'below'} ${format(sides.right, shownUnit, ofSides)})`;
}
