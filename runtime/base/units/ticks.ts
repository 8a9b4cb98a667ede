/**
 * Positions of axis ticks. Logarithmic axes have powers of two for sizes in bytes, because messages are varied by
 * doubling, and 1, 2 and 5 times powers of ten for other quantities; chart.js only has powers of ten. Linear ticks are
 * for the colour scales of heatmaps, which chart.js does not draw. It selects the ticks of linear axes itself.
 */

/** At least two round ticks. If `preferred` has too few, they come from a finer series, of which every k-th one is kept. */
export function roundTicks(min: number, max: number, nMost: number, preferred = linearTicks): number[] {
  const found = preferred(min, max, nMost);
  if (found.length > 1) return found;
  for (const ticksOf of [preferred, linearTicks]) {
    for (let nAllowed = nMost; nAllowed <= nMost + EXTRA_TICKS; nAllowed++) {
      const finer = ticksOf(min, max, nAllowed);
      const stride = Math.ceil(finer.length / Math.max(2, nMost));
      if (finer.length > 1) return finer.filter((_, i) => i % stride === 0);
    }
  }
  return [min, max];
}

/** A range with one power of ten has at most five ticks at 1, 2 and 5. */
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
  const first = Math.floor(Math.log10(positiveFinite(min)) - ROUNDING);
  const last = Math.ceil(Math.log10(positiveFinite(max)) + ROUNDING);
  const decades = range(first, last, 1);
  const within = (value: number) =>
    value === positiveFinite(value) && value >= min * (1 - ROUNDING) && value <= max * (1 + ROUNDING);
  const fine = decades.flatMap((e) => [1, 2, 5].map((m) => power(m, e))).filter(within);
  if (fine.length <= nMost) return fine;
  const coarse = decades.map((e) => power(1, e)).filter(within);
  const stride = Math.max(1, Math.ceil(coarse.length / Math.max(1, nMost)));
  return coarse.filter((_, i) => i % stride === 0);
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
