/** The measured value of a claim, as every view prints it. */
import type { ClaimResult } from '../../api/report.ts';
import { equalWithinRounding } from '../numbers/rounding.ts';
import { digitsBeside } from './distinct-digits.ts';
import { DIGITS, formatQuantity } from './format.ts';

/** `14.6 s`, or for a claim with a tolerance `14.6 s (18.7 % above 12.3 s)`. Empty if there is no value. */
export function measuredText(
  { measured, unit, shownAs, sides, passed, digits = DIGITS }: ClaimResult,
  format: (value: number, unit: string, digits: number) => string = formatQuantity,
): string {
  if (measured === null) return '';
  if (!sides) return format(measured, shownAs ?? unit, digits);
  const shownUnit = shownAs ?? sides.unit;
  const ofSides = Math.max(digits, digitsBeside(sides.left, sides.right, shownUnit));
  const value = format(sides.left, shownUnit, ofSides);
  if (sides.left === sides.right || (passed && equalWithinRounding(sides.left, sides.right))) return value;
  const deviation = format(measured, unit === sides.unit ? shownUnit : unit, digits);
  return `${value} (${deviation} ${sides.left > sides.right ? 'above' : 'below'} ${format(sides.right, shownUnit, ofSides)})`;
}
