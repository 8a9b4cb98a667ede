/** The cross-entropy and its derivatives for many samples in a workspace. They are computed with 64 bits, and rounded when stored. */
import type { Numbers } from '../../api/trained-layer.ts';
import { memoryOfKernels } from './load-kernels.ts';
import { KEPT, LISTS } from './reserved.ts';
import { SCRATCH_LENGTH, scratchMemory, scratchPointer } from './scratch.ts';

export interface ScoredRows {
  /** `nRows` rows of `n` classes. */
  readonly scores: Numbers;
  /** The class of each row. */
  readonly labels: Numbers;
  readonly nRows: number;
  readonly n: number;
}

/** The longest row for which the kernel has room. */
export const LONGEST_SCORED_ROW = (KEPT - LISTS) / 8 - 1;

/** Writes `(softmax(row) - e_label) / over * times` for each row. `to` may be the scores. */
export function crossEntropyRows(rows: ScoredRows, to: Numbers, times: number, over = 1): void {
  const { scores, labels, nRows, n } = rows;
  const { kernels } = memoryOfKernels();
  if (!kernels || n > LONGEST_SCORED_ROW) {
    crossEntropyPlainRows(rows, to, times, over);
    return;
  }
  const kernel = to.BYTES_PER_ELEMENT === 4 ? kernels.crossEntropyRows32 : kernels.crossEntropyRows64;
  kernel(scores.byteOffset, labels.byteOffset, to.byteOffset, nRows, n, times, over);
}

export function crossEntropyPlainRows(
  { scores, labels, nRows, n }: ScoredRows,
  to: Numbers,
  times: number,
  over = 1,
): void {
  const shares = new Float64Array(n);
  for (let row = 0, from = 0; row < nRows; row++, from += n) {
    let largest = Number.NEGATIVE_INFINITY;
    let sum = 0;
    for (let c = 0; c < n; c++) largest = Math.max(largest, scores[from + c]);
    for (let c = 0; c < n; c++) shares[c] = plainDecay(scores[from + c] - largest);
    for (let c = 0; c < n; c++) sum += shares[c];
    for (let c = 0; c < n; c++) to[from + c] = ((shares[c] / sum - (c === labels[row] ? 1 : 0)) / over) * times;
  }
}

/** Scores that stay in the fastest cache. */
const SCORES_AT_ONCE = 1024;

/** Writes `-log softmax(row)[label]` for each row to `out`, which may be any array. Returns the number of correct predictions. */
export function crossEntropyLosses(rows: ScoredRows, out: Float64Array): number {
  const { scores, labels, nRows, n } = rows;
  const scratch = scratchMemory();
  if (!scratch || n + 2 > SCRATCH_LENGTH) return crossEntropyPlainLosses(rows, out);
  const { kernels, numbers } = scratch;
  const size = scores.BYTES_PER_ELEMENT;
  const kernel = size === 4 ? kernels.crossEntropyTerms32 : kernels.crossEntropyTerms64;
  const atOnce = Math.ceil(SCORES_AT_ONCE / n);
  let nCorrect = 0;
  for (let first = 0; first < nRows; first += atOnce) {
    const count = Math.min(atOnce, nRows - first);
    nCorrect += kernel(
      scores.byteOffset + size * first * n,
      labels.byteOffset + size * first,
      scratchPointer(0),
      count,
      n,
    );
    for (let k = 0; k < count; k++) out[first + k] = Math.log(numbers[2 * k]) - numbers[2 * k + 1];
  }
  return nCorrect;
}

export function crossEntropyPlainLosses({ scores, labels, nRows, n }: ScoredRows, out: Float64Array): number {
  let nCorrect = 0;
  for (let row = 0, from = 0; row < nRows; row++, from += n) {
    let best = 0;
    let sum = 0;
    for (let c = 1; c < n; c++) if (scores[from + c] > scores[from + best]) best = c;
    for (let c = 0; c < n; c++) sum += plainDecay(scores[from + c] - scores[from + best]);
    out[row] = Math.log(sum) - (scores[from + labels[row]] - scores[from + best]);
    if (best === labels[row]) nCorrect++;
  }
  return nCorrect;
}

/** The logarithm of 2, as a sum whose first part has so few digits that its multiples are exact. */
const [COARSE, FINE] = [0.6931471803691238, 1.9082149292705877e-10];
/** Above the first, about half the logarithm of 2, no power of two is split off; above the second, exp(x) is 1 + x. */
const [NEAR, TINY] = [-0.3465735912322998, -(2 ** -28)];
/** The result is 0 from here down. */
const LOWEST = -746;
/** The coefficients of `(r coth(r / 2) - 2) / r^2` in r^2, from the highest power down. */
const SERIES = [
  4.1381367970572385e-8, -0.0000016533902205465252, 0.00006613756321437934, -0.0027777777777015593, 0.16666666666666602,
];

/**
 * `exp(x) = 2^n exp(r)` for x up to 0, with the approximation of FDLIBM (Sun Microsystems, 1993). It equals `Math.exp`
 * of Node on x64 to the last bit, and is the same on all machines.
 */
export function plainDecay(value: number): number {
  const x = Math.max(value, LOWEST);
  const n = x <= NEAR ? Math.trunc(x * Math.LOG2E - 0.5) : 0;
  const [coarse, fine] = [x - n * COARSE, n * FINE];
  const r = coarse - fine;
  const c = r - r * r * SERIES.reduce((sum, coefficient) => coefficient + r * r * sum);
  const ratio = x <= TINY ? (r * c) / (2 - c) : 0;
  // Two factors, because 2^n itself may be too small for a number.
  return (1 - (fine - ratio - coarse)) * 2 ** (n + 64) * 2 ** -64;
}
