/**
 * Positions of axis ticks. Logarithmic axes have powers of two for sizes in bytes, because messages are varied by
 * doubling, and 1, 2 and 5 times powers of ten for other quantities; chart.js only has powers of ten. Linear ticks are
 * for the colour scales of heatmaps, which chart.js does not draw. It selects the ticks of linear axes itself.
 */

/** At least two round ticks of a linear axis. If there are too few, every k-th one of a finer series is kept. */
export function roundTicks(min: number, max: number, nMost: number): number[] {
  for (let nAllowed = nMost; nAllowed <= nMost + EXTRA_TICKS; nAllowed++) {
    const finer = linearTicks(min, max, nAllowed);
    const stride = Math.ceil(finer.length / Math.max(2, nMost));
    if (finer.length > 1) return finer.filter((_, i) => i % stride === 0);
  }
  return [min, max];
}

/** Two ticks would not show that a scale is logarithmic. */
const MIN_LOG_TICKS = 3;
/** Ticks within a power of ten, from coarse to fine. */
const MANTISSAS = [
  [1, 3],
  [1, 2, 5],
  [1, 2, 3, 5, 7],
];

/** At least three round ticks of a logarithmic axis. They exceed `nMost` only if that is less than four. */
export function logTicks(min: number, max: number, nMost: number, preferred: typeof linearTicks): number[] {
  const nAllowed = Math.max(MIN_LOG_TICKS, nMost);
  const series = [
    preferred(min, max, nAllowed),
    preferred(min, max, Math.max(MIN_LOG_TICKS + 1, nMost)),
    ...MANTISSAS.map((mantissas) => decadeTicks(min, max, mantissas)),
    ...range(nAllowed, nAllowed + EXTRA_TICKS, 1).map((n) => linearTicks(min, max, n)),
  ];
  const found = series.find(({ length }) => length >= MIN_LOG_TICKS) ?? [min, max];
  const stride = Math.ceil(found.length / Math.max(MIN_LOG_TICKS + 1, nMost));
  return found.filter((_, i) => i % stride === 0);
}

/** With so many more ticks, a linear axis has the next finer step. */
const EXTRA_TICKS = 5;

/** Powers of two within [min, max]. If there are more than `nMost`, only every k-th one. */
export function powerOfTwoTicks(min: number, max: number, nMost: number): number[] {
  const first = Math.ceil(Math.log2(positiveFinite(min)) - ROUNDING);
  const last = Math.floor(Math.log2(positiveFinite(max)) + ROUNDING);
  const stride = Math.max(1, Math.ceil((last - first + 1) / Math.max(1, nMost)));
  return range(first, last, stride).map((exponent) => 2 ** exponent);
}

/**
 * 1, 2 and 5 times powers of ten within [min, max]. If there are too many, only powers of ten, or every k-th of them.
 */
export function powerOfTenTicks(min: number, max: number, nMost: number): number[] {
  const fine = decadeTicks(min, max, [1, 2, 5]);
  if (fine.length <= nMost) return fine;
  const coarse = decadeTicks(min, max, [1]);
  const stride = Math.max(1, Math.ceil(coarse.length / Math.max(1, nMost)));
  return coarse.filter((_, i) => i % stride === 0);
}

/** These multiples of the powers of ten within [min, max]. */
function decadeTicks(min: number, max: number, mantissas: readonly number[]): number[] {
  const first = Math.floor(Math.log10(positiveFinite(min)) - ROUNDING);
  const last = Math.ceil(Math.log10(positiveFinite(max)) + ROUNDING);
  const decades = range(first, last, 1);
  const within = (value: number) =>
    value === positiveFinite(value) && value >= min * (1 - ROUNDING) && value <= max * (1 + ROUNDING);
  return decades.flatMap((e) => mantissas.map((m) => power(m, e))).filter(within);
}

/** Multiples within [min, max] of a step that is 1, 2 or 5 times a power of ten, and as small as `nMost` allows. */
export function linearTicks(min: number, max: number, nMost: number): number[] {
  const room = (max - min) / Math.max(1, nMost);
  const exponent = Math.floor(Math.log10(room));
  const steps = [1, 2, 5, 10, 20].map((mantissa) => power(mantissa, exponent));
  for (const step of steps) {
    // Adding 0 converts -0 to 0.
    const first = Math.ceil(min / step - ROUNDING) + 0;
    const last = Math.floor(max / step + ROUNDING);
    // Division for steps below 1, because 3 * 0.1 is not the floating-point number nearest to 0.3.
    const at = (i: number) => (step < 1 ? i / Math.round(1 / step) : i * step);
    // Beyond this, adding 1 to a multiple no longer changes it.
    if (!Number.isSafeInteger(first) || !Number.isSafeInteger(last)) return [];
    if (last - first < nMost) return range(first, last, 1).map(at);
  }
  return [];
}

/** The rounded end of an axis is 0 for a loss that underflows, and infinite for one that overflows. */
const positiveFinite = (value: number): number => Math.min(Math.max(value, Number.MIN_VALUE), Number.MAX_VALUE);

/** Relative tolerance for rounding errors of values such as `log2(2 ** 29)`. */
const ROUNDING = 1e-9;

/**
 * Parsed from text, because `5 * 10 ** -7` is not the floating-point number nearest to 5e-7 and would be printed with
 * an error.
 */
function power(mantissa: number, exponent: number): number {
  return Number(`${mantissa}e${exponent}`);
}

function range(first: number, last: number, stride: number): number[] {
  const values: number[] = [];
  for (let value = first; value <= last; value += stride) values.push(value);
  return values;
}
