/**
 * Formats quantities for users, in tables, charts, messages and hover. Output for programs has plain numbers in base
 * units.
 */
import type { ShownUnit } from '../../api/report.ts';
import { equalWithinRounding } from '../numbers/rounding.ts';
import { baseUnitOf } from './dimension.ts';
import { UNITS, type UnitInfo } from './unit-table.ts';

export const DIGITS = 4;

/** Also names the usual systems of sizes and bandwidths, which exclude the other one. Reports do not store them. */
export type UnitSystem = ShownUnit | 'GiB' | 'GB/s';

/** The units that each `ShownUnit` stands for, in ascending order. Dollars have their sign in front instead. */
const SHOWN: ReadonlyMap<string, readonly UnitInfo[]> = new Map([
  ['bps', UNITS.filter(({ family, isAlias }) => family === 'bits' && !isAlias)],
  ['GB', UNITS.filter(({ family, symbol }) => family === 'decimal' && symbol.endsWith('B'))],
  ['GiB/s', UNITS.filter(({ family, symbol }) => family === 'binary' && symbol.endsWith('/s'))],
  ['GiB', UNITS.filter(({ family, symbol }) => symbol === 'B' || (family === 'binary' && symbol.endsWith('B')))],
  ['GB/s', UNITS.filter(({ family, symbol }) => family === 'decimal' && symbol.endsWith('B/s'))],
  ['h', UNITS.filter(({ family, symbol }) => family === 'time' && symbol !== 'us')],
  ['percent', UNITS.filter(({ family }) => family === 'percent')],
] satisfies [UnitSystem, unknown][]);

/** The unit to pass to `formatQuantity` and `bestUnit` for the numbers of a column or of an axis of a chart. */
export const shownUnit = ({ unit, shownAs }: { readonly unit: string; readonly shownAs?: UnitSystem }): string =>
  shownAs ?? unit;

/** The base units that have two systems, with the usual one first. */
export const SYSTEMS: ReadonlyMap<string, readonly [UnitSystem, UnitSystem]> = new Map([
  ['B', ['GiB', 'GB']],
  ['B/s', ['GB/s', 'GiB/s']],
]);

/** The system in which most of the values are round numbers; `undefined` if `unit` leaves no choice. */
export function commonSystem(values: readonly unknown[], unit: string): UnitSystem | undefined {
  const systems = SYSTEMS.get(unit);
  if (!systems) return undefined;
  const numbers = [...new Set(values)].filter((value) => typeof value === 'number');
  const [nUsual, nOther] = systems.map(
    (system) => numbers.filter((value) => spell(value, SHOWN.get(system) ?? [], DIGITS).exact).length,
  );
  return systems[nOther > nUsual ? 1 : 0];
}

/** `shownUnit` for values that are read together, which must not mix GB and GiB. */
export const commonUnit = (column: Parameters<typeof shownUnit>[0], values: readonly unknown[]): string =>
  commonSystem(values, shownUnit(column)) ?? shownUnit(column);

/** How to show numbers that a file writes in this unit; `undefined` if they are shown so anyway. */
export function shownLike({ family, symbol }: UnitInfo): ShownUnit | undefined {
  if (family === 'bits') return 'bps';
  if (family === 'percent') return 'percent';
  if (family === 'time') return symbol === 'min' || symbol === 'h' ? 'h' : undefined;
  if (family === 'binary') return symbol.endsWith('/s') ? 'GiB/s' : undefined;
  return /^.B$/.test(symbol) ? 'GB' : undefined;
}

/** `$1,117,000`, `$2.5`. */
function formatDollars(value: number, digits: number): string {
  return `${value < 0 ? '-' : ''}$${withCommas(formatNumber(Number(Math.abs(value).toPrecision(digits)), digits))}`;
}

/** `1,117,000` for `1117000`. It needs no locale, which takes long to load. */
export const withCommas = (number: number | string): string =>
  String(number).replace(/^\d+/, (whole) => whole.replace(/\B(?=(\d{3})+$)/g, ','));

/**
 * `formatQuantity(1.5e-7, 's')` is `150 ns`. Uses the units that write the value exactly with the fewest characters;
 * otherwise binary units for sizes. `unit` is a base unit or a `ShownUnit`.
 */
export function formatQuantity(value: number, unit: string, digits = DIGITS): string {
  if (!Number.isFinite(value)) return unit ? `${value} ${unit}` : `${value}`;
  if (unit === '$') return formatDollars(value, digits);
  const shown = SHOWN.get(unit);
  if (shown) return spell(value, shown, digits).text;
  const candidates = unitsFor(unit);
  if (candidates.length === 0) return unit ? `${formatNumber(value, digits)} ${unit}` : formatNumber(value, digits);
  const preferred = unit === 'B' ? 'binary' : undefined;
  const spellings = families(candidates).map((family) => spell(value, family, digits));
  spellings.sort(
    (a, b) =>
      Number(b.exact) - Number(a.exact) ||
      (a.exact ? a.text.length - b.text.length : 0) ||
      Number(b.family === preferred) - Number(a.family === preferred),
  );
  return spellings[0].text;
}

/** A plain number with at most `digits` significant digits. Integers have all digits. */
export function formatNumber(value: number, digits = DIGITS): string {
  if (Number.isInteger(value) && Math.abs(value) < 1e15) return String(value);
  const size = Math.abs(value);
  if (size >= 1e9 || size < 1e-4) return formatExponential(value, digits);
  return String(Number(value.toPrecision(digits)));
}

/** `0.662 ± 0.071`: the interval has two significant digits, and the mean as many decimals. */
export function formatWithInterval(mean: number, interval: number): string {
  const powerOf = (value: number): number => Number(value.toExponential(1).split('e')[1]);
  const largest = powerOf(Math.max(Math.abs(mean), interval));
  const exponent = largest >= 9 || largest < -4 ? largest : 0;
  const decimals = Math.max(0, 1 - powerOf(interval) + exponent);
  // Such an interval comes from rounding rather than from the seeds.
  if (!(decimals <= 9)) return `${formatNumber(mean)} ± ${formatNumber(interval, 2)}`;
  const print = (value: number): string =>
    `${(value / 10 ** exponent).toFixed(decimals)}${exponent ? `e${exponent}` : ''}`;
  return `${print(mean)} ± ${print(interval)}`;
}

/** The same with a unit: `31.20 ± 0.83 s`. */
export function formatQuantityWithInterval(mean: number, interval: number, unit: string): string {
  const shared = bestUnit(mean, unit);
  if (shared) return `${formatWithInterval(mean / shared.factor, interval / shared.factor)} ${shared.symbol}`;
  if (unit === '$') return `${formatQuantity(mean, unit)} ± ${formatQuantity(interval, unit, 2)}`;
  return `${formatWithInterval(mean, interval)} ${unit}`.trim();
}

/** `1.23e9`, with at most `digits` significant digits. */
export const formatExponential = (value: number, digits: number): string =>
  Number(value.toPrecision(digits)).toExponential().replace('e+', 'e');

/** The value in all other readable units, for hover: `2 GB/s`, `1.863 GiB/s`, `16 Gbps`. */
export function otherSpellings(value: number, dimensionUnit: string): string[] {
  const texts = families(unitsFor(dimensionUnit, true)).map((family) => spell(value, family, 6).text);
  return [...new Set(texts)];
}

/** The most readable unit for a value in this base unit. A chart axis uses it for all its ticks. */
export function bestUnit(value: number, unit: string): UnitInfo | undefined {
  const shown = SHOWN.get(unit);
  if (shown) return fitting(value, shown);
  const units = unitsFor(unit);
  if (units.length === 0) return undefined;
  const all = families(units);
  // The binary family also begins with the byte, so its last member identifies it.
  const family = (unit === 'B' && all.find((f) => f[f.length - 1].family === 'binary')) || all[0];
  return fitting(value, family);
}

/** A cache by base unit. */
const unitsByBase = new Map<string, readonly UnitInfo[]>();

/** The units for a base unit, except for those that are never printed. */
function unitsFor(unit: string, withBits = false): UnitInfo[] {
  if (unit === '') return [];
  let units = unitsByBase.get(unit);
  if (!units) {
    units = UNITS.filter((u) => baseUnitOf(u.dimension) === unit && !u.isAlias);
    unitsByBase.set(unit, units);
  }
  return units.filter(
    (u) => (withBits || u.family !== 'bits') && u.symbol !== 'us' && u.symbol !== 'min' && u.symbol !== 'h',
  );
}

/** Units of each family in ascending order. Binary sizes begin with the byte. */
function families(units: readonly UnitInfo[]): UnitInfo[][] {
  const names = [...new Set(units.map((u) => u.family))];
  const plain = units.filter((u) => u.factor === 1 && u.family === 'decimal');
  return names.map((name) => {
    const own = units.filter((u) => u.family === name);
    return name === 'binary' ? [...plain, ...own] : own;
  });
}

function fitting(value: number, family: readonly UnitInfo[]): UnitInfo {
  const size = Math.abs(value);
  if (size === 0) return family.find((u) => u.factor === 1) ?? family[0];
  // The margin writes 999.96 ns as 1 µs, because it would be rounded to 1000 ns.
  return family.findLast((u) => size >= u.factor * 0.99995) ?? family[0];
}

function spell(value: number, family: readonly UnitInfo[], digits: number) {
  const unit = fitting(value, family);
  const amount = value / unit.factor;
  const rounded = Number(amount.toPrecision(digits));
  const exact = equalWithinRounding(rounded, amount);
  return { text: `${formatNumber(rounded, digits)} ${unit.symbol}`, exact, family: family[family.length - 1].family };
}
