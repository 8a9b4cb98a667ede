/** Units of table columns, in cells and in column names: `size [MiB]`, `time (us)`, `time_us`, `timeMs`. */
import { sameDimension } from '../units/dimension.ts';
import { parseQuantity } from '../units/quantity.ts';
import { type MeantUnit, unitsMeantBy } from '../units/unit-spellings.ts';
import { findUnit } from '../units/unit-table.ts';

export interface TableUnit {
  /** The unit in the language, and the factor that converts the written unit to it. */
  readonly symbol: string;
  readonly times: number;
}

/** Possible meanings of a unit, the most likely first: `KB` is 1000 or 1024 bytes. Empty for other words. */
export function unitsMeant(text: string): readonly TableUnit[] {
  const unit = findUnit(text);
  // Other programs also write `kb/s` for bytes, which `unitsMeantBy` knows.
  if (unit && !unit.isAlias) return [{ symbol: unit.symbol, times: 1 }];
  const [meant, ...others] = unitsMeantBy(text);
  if (!meant) return [];
  const sizeOf = ({ unit: { factor }, times }: MeantUnit): number => factor * times;
  const alike = others.filter((other) => sameDimension(other.unit.dimension, meant.unit.dimension));
  const areSame = others.every((other) => sizeOf(other) === sizeOf(meant));
  return [meant, ...(areSame ? [] : alike)].map((one) => ({ symbol: one.unit.symbol, times: one.times }));
}

/** `undefined` for unknown and for ambiguous units. */
export function tableUnit(text: string): TableUnit | undefined {
  const [unit, ...others] = unitsMeant(text);
  return others.length === 0 ? unit : undefined;
}

/** In base units. The result is the same floating-point number as for the quantity in a `.syncline` file. */
export function inBaseUnits(value: number, unit: TableUnit | undefined): number {
  if (!unit) return value;
  const size = parseQuantity(`${Math.abs(value) * unit.times} ${unit.symbol}`)?.value ?? Number.NaN;
  return value < 0 ? -size : size;
}

export interface Heading {
  readonly name: string;
  readonly unit?: TableUnit;
  /** A text in brackets after the name that is not a known unit. */
  readonly unknownUnit?: string;
  /** Whether the unit is a part of the name, so that the full text is a valid name of the column too. */
  readonly isPartOfName?: boolean;
}

/** Products of units, as our exporters write them after the name. */
const BASE_UNITS = /^(?:1|(?:B|s|FLOP)(?:\^[\d.]+)?)(?:[*/](?:B|s|FLOP)(?:\^[\d.]+)?)*$/;
/** Marks for columns without a unit. */
const NO_UNIT = /^(?:|-|1|#|count|number)$/i;
/** Suffixes that are often no units: `time_min` is a minimum, `plan_b` a plan. */
const WORD_AS_WELL = /^(?:min|h|b|s|m|k|g|d|t|p)$/i;

export function headingIn(written: string): Heading {
  // Keyboards of some languages write wide brackets.
  const header = written.normalize('NFKC');
  const bracketed = /^(.*?)\s*(?:\[([^\]]*)\]|\(([^)]*)\)|<([^>]*)>)$/.exec(header);
  if (bracketed && bracketed[1] !== '') {
    const [, name, square, round, angle] = bracketed;
    const text = (square ?? round ?? angle).trim().replace(/^in\s+/, '');
    const unit = tableUnit(text);
    if (unit) return { name, unit };
    if (NO_UNIT.test(text) || BASE_UNITS.test(text)) return { name };
    // Parentheses may contain remarks: `time (average)`.
    return square === undefined && unitsMeant(text).length === 0 ? { name: header } : { name, unknownUnit: text };
  }
  const [, name = '', joint = '', text = ''] =
    /^(.*?[^\s,/_.:-])(\s*[,/:]\s*|\s+in\s+|\s+|[_.-])([^\s_,:.-]+)$/.exec(header) ?? [];
  const unit = /[,/:]|in/.test(joint) ? tableUnit(text) : wordAsUnit(text);
  if (unit) return { name, unit, ...(joint === '_' && { isPartOfName: true }) };
  for (const { index } of header.matchAll(/(?<=[a-z\d])(?=[A-Z])/g)) {
    const joined = wordAsUnit(header.slice(index));
    if (joined) return { name: header.slice(0, index), unit: joined, isPartOfName: true };
  }
  return { name: header };
}

/** Includes the `Ms` of `timeMs`. */
function wordAsUnit(text: string): TableUnit | undefined {
  return WORD_AS_WELL.test(text) ? undefined : (tableUnit(text) ?? tableUnit(text.toLowerCase()));
}

/** Units of subjects other than computing, which data sets have: currencies, lengths, masses and so on. */
const OTHER_UNIT =
  /^(?:[kM]?(?:\p{Sc}|EUR|USD|GBP|CHF|JPY|CNY)|[kcdmµμun]?(?:m|g|l|L|mol)|[kMGm]?(?:Wh?|V|A|J|N)|[hkM]?Pa|m?bar|psi|mmHg|°[CF]?|deg[CF]?|K|rad|rpm|bpm|ppm|dB|kcal|hp|mp[gh]|(?:sq ?)?ft|sqm|in|mi|lbs?|oz|years?|yrs?|months?|days?|pcs|count|#|%|‰)(?:\^?[23²³])?$/u;

/** Whether a text is a unit that is not converted, such as `$`, `m²` or `km/h`. */
export function isOtherUnit(text: string): boolean {
  return tableUnit(text) === undefined && OTHER_UNIT.test(text.split('/')[0]);
}
