/** Reads decimal numbers from a long text without creating a string for each. */

const ZERO = 48;
const MINUS = 45;
const PLUS = 43;
const LOWER_E = 101;
const UPPER_E = 69;
export const POINT = 46;

/** Up to this many digits, mantissa and power of ten are exact, so their quotient is correctly rounded. */
const EXACT_DIGITS = 15;
const POWERS_OF_TEN = Float64Array.from({ length: EXACT_DIGITS + 1 }, (_, k) => Number(`1e${k}`));

const isDigit = (code: number): boolean => code >= ZERO && code <= ZERO + 9;

export class DecimalScanner {
  readonly text: string;
  /** The index after the last number. */
  end = 0;
  /** Whether the last number has a decimal mark. */
  hasMark = false;

  constructor(text: string) {
    this.text = text;
  }

  /** The number that starts at `from`, or NaN. `mark` is the character code of the decimal mark. */
  read(from: number, mark: number): number {
    const { text } = this;
    const sign = text.charCodeAt(from);
    let at = sign === MINUS || sign === PLUS ? from + 1 : from;
    let mantissa = 0;
    let nDigits = 0;
    let markAt = -1;
    let code = text.charCodeAt(at);
    for (; ; code = text.charCodeAt(++at)) {
      if (isDigit(code)) {
        mantissa = 10 * mantissa + (code - ZERO);
        nDigits++;
      } else if (code === mark && markAt < 0) markAt = at;
      else break;
    }
    const hasExponent = code === LOWER_E || code === UPPER_E;
    this.end = hasExponent ? this.endOfExponent(at + 1) : at;
    this.hasMark = markAt >= 0;
    if (nDigits === 0) return Number.NaN;
    if (hasExponent || nDigits > EXACT_DIGITS) return Number(text.slice(from, this.end).replace(',', '.'));
    const size = markAt < 0 ? mantissa : mantissa / POWERS_OF_TEN[at - markAt - 1];
    return sign === MINUS ? -size : size;
  }

  private endOfExponent(from: number): number {
    const sign = this.text.charCodeAt(from);
    let at = sign === MINUS || sign === PLUS ? from + 1 : from;
    while (isDigit(this.text.charCodeAt(at))) at++;
    return at;
  }
}
