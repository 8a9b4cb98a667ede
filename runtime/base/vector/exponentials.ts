/** The exponential function of many numbers in a workspace. In single precision it is a polynomial, which vector instructions compute. */
import type { Numbers } from '../../api/trained-layer.ts';
import { memoryOfKernels } from './load-kernels.ts';
import { mapNumbers } from './map-numbers.ts';

const round = Math.fround;

/** The results stay normal numbers of single precision between these arguments. */
const [LOWEST, HIGHEST] = [-87, 88];
/** Minus the logarithm of 2, as a sum whose first part has so few digits that its multiples are exact. */
const [COARSE, FINE] = [-0.693359375, round(2.1219444e-4)];
/** The coefficients of the Taylor series of exp, from the highest power down. */
const COEFFICIENTS = [5040, 720, 120, 24, 6, 2, 1, 1].map((factorial) => round(1 / factorial));

/**
 * Replaces `n` numbers starting at index `from`. In single precision, arguments below -87 give 0, and arguments above
 * 88 count as 88.
 */
export function exponentials(values: Numbers, from: number, n: number): void {
  const { kernels } = memoryOfKernels();
  if (values instanceof Float64Array) mapNumbers('exp', values, values, from, n);
  else if (kernels) kernels.exponentials32(values.byteOffset + 4 * from, n);
  else for (let i = from; i < from + n; i++) values[i] = plainExponential(values[i]);
}

/** `exp(x) = 2^n exp(r)` with a small r, every operation rounded to single precision. */
export function plainExponential(value: number): number {
  if (value < LOWEST) return 0;
  const x = Math.min(value, HIGHEST);
  const n = Math.floor(round(0.5 + round(x * round(Math.LOG2E))));
  const r = round(round(x + round(n * COARSE)) + round(n * FINE));
  return round(COEFFICIENTS.reduce((sum, coefficient) => round(coefficient + round(sum * r))) * 2 ** n);
}
