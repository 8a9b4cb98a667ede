/** Reads the numbers and names of a text, whatever the words around them. */
import type { PointValues } from '../../runtime/api/report.ts';

export const UNITS: Readonly<Record<string, number>> = {
  ns: 1e-9,
  µs: 1e-6,
  ms: 1e-3,
  s: 1,
  min: 60,
  B: 1,
  kB: 1e3,
  MB: 1e6,
  GB: 1e9,
  KiB: 2 ** 10,
  MiB: 2 ** 20,
  GiB: 2 ** 30,
  Gbps: 1.25e8,
  '%': 0.01,
};

const NUMBER = new RegExp(
  `(?<![\\w.])(\\d+(?:,\\d{3})*)(?:\\.(\\d+))?(?:e([-+]?\\d+))?(?: (${Object.keys(UNITS).join('|')})(?!\\w))?`,
  'g',
);

export interface PrintedNumber {
  /** In base units. */
  readonly value: number;
  /** How far rounding to the nearest can have moved it. */
  readonly slack: number;
}

export function numbersIn(text: string): readonly PrintedNumber[] {
  return [...text.matchAll(NUMBER)].map(([, whole, decimals = '', exponent = '0', unit = 's']) => {
    const digits = Number(`${whole.replaceAll(',', '')}.${decimals}e${exponent}`);
    const lastDigit = 10 ** (Number(exponent) - decimals.length);
    const isPadded = digits >= 1000 && exponent === '0';
    const slack = isPadded ? 0.0051 * digits : Math.min(0.51 * lastDigit, 0.051 * digits);
    return { value: digits * UNITS[unit], slack: slack * UNITS[unit] };
  });
}

/** A bound must be rounded outwards. */
export function shows({ value: printed, slack }: PrintedNumber, value: number, bound?: 'upper' | 'lower'): boolean {
  if (!bound) return Math.abs(printed - value) <= slack;
  const outwards = bound === 'upper' ? printed - value : value - printed;
  return outwards >= -1e-6 * value && outwards <= 2 * slack;
}

/** Whether each part of a name such as `sgd, lr = 0.1` is a value of the point. */
export function namesPoint(name: string, point: PointValues): boolean {
  const isValue = (text: string, value: PointValues[string]): boolean =>
    typeof value === 'number'
      ? numbersIn(text).some((number) => shows(number, value))
      : String(value).split('(')[0] === text;
  return name
    .replace(/ ?\(.*?\)/g, '')
    .split(', ')
    .every((part) => {
      const [text, axis] = part.split(' = ').reverse();
      return (axis ? [point[axis]] : Object.values(point)).some((value) => isValue(text, value));
    });
}
