/** The measured value of a claim, as every view prints it. */
import type { ClaimResult } from '../../api/report.ts';
import { equalWithinRounding } from '../numbers/rounding.ts';
import { digitsBeside } from './distinct-digits.ts';
import { DIGITS, formatQuantity, SYSTEMS, type UnitSystem } from './format.ts';

/** Further digits are rounding errors. */
const ALL_DIGITS = 12;

/** The system in which a size or a bandwidth is printed as a round number; `undefined` if it prefers none. */
export function systemOf(value: number | null | undefined, unit: string): UnitSystem | undefined {
  if (typeof value !== 'number' || !SYSTEMS.has(unit)) return undefined;
  const text = formatQuantity(value, unit);
  const round = SYSTEMS.get(unit)?.filter((system) => formatQuantity(value, system, ALL_DIGITS) === text);
  return round?.length === 1 ? round[0] : undefined;
}

/** A value has its limit's system of units: `shownAs`, or the usual one if the claim states its `digits`. */
export const unitBesideLimit = ({ unit, shownAs, digits }: Pick<ClaimResult, 'unit' | 'shownAs' | 'digits'>): string =>
  shownAs ?? (digits === undefined ? undefined : SYSTEMS.get(unit)?.[0]) ?? unit;

/** `14.6 s`, or for a claim with a tolerance `14.6 s (18.7 % above 12.3 s)`. Empty if there is no value. */
export function measuredText(
  claim: ClaimResult,
  format: (value: number, unit: string, digits: number) => string = formatQuantity,
): string {
  const { measured, unit, shownAs, sides, passed, digits = DIGITS } = claim;
  if (measured === null) return '';
  if (!sides) return format(measured, unitBesideLimit(claim), digits);
  const shownUnit = shownAs ?? systemOf(sides.right, sides.unit) ?? systemOf(sides.left, sides.unit) ?? sides.unit;
  const ofSides = Math.max(digits, digitsBeside(sides.left, sides.right, shownUnit));
  const value = format(sides.left, shownUnit, ofSides);
  if (sides.left === sides.right || (passed && equalWithinRounding(sides.left, sides.right))) return value;
  const deviation = format(measured, unit === sides.unit ? shownUnit : unit, digits);
  return `${value} (${deviation} ${sides.left > sides.right ? 'above' : 'below'} ${format(sides.right, shownUnit, ofSides)})`;
}
