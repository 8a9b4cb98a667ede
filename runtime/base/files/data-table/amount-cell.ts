/** Parses a cell with an amount: `$1,350.00`, `5,99 €`, `72 kg`, or `(9.00)` for a loss. */
import { type NumberCell, numberCellIn } from '../table-numbers.ts';
import { isOtherUnit, tableUnit } from '../table-units.ts';

/** The digits include the sign. */
export interface Amount extends NumberCell {
  readonly currency?: string;
  /** A unit that is not converted, such as `kg`. */
  readonly measure?: string;
  readonly isParenthesized?: boolean;
}

const LONGEST = 40;
const SIGN = String.raw`[A-Z]{0,3}\p{Sc}|[円元원]|zł|Kč|Rs\.`;
/** These need a blank, because `CAD1` can be a name. */
const CODE = String.raw`USD|EUR|GBP|CHF|JPY|CNY|RMB|INR|CAD|AUD|NZD|HKD|SGD|SEK|NOK|DKK|PLN|CZK|HUF|BRL|MXN|ZAR|KRW|RUB|TRY|kr\.?|Rs|Rp`;
const BEFORE = new RegExp(`^([-+−]?) *(${SIGN}|(?:${CODE})(?= )) *(.+)$`, 'u');
const AFTER = new RegExp(`^(.+?) *(${SIGN}|(?<= )(?:${CODE}))$`, 'u');
/** A single capital needs a blank, because `4K` and `12A` are names. */
const MEASURED = /^([-+−]?[\d.,]+)(?: |(?![A-Z]$))([\p{L}°][^\s]*(?: ft)?)$/u;
/** Rejects most words quickly. */
const START = /^(?:[-+−(.\d]|.{0,3}\p{Sc}|\S{2,3} [-(\d]|Rs\.)/u;

/** Also accepts plain numbers. Only the column shows whether parentheses mean a negative number. */
export function amountIn(cell: string): Amount | undefined {
  if (cell.length > LONGEST || !START.test(cell)) return undefined;
  if (cell.startsWith('(') && cell.endsWith(')')) {
    const inner = amountIn(cell.slice(1, -1).trim());
    return inner && !/^[-+]/.test(inner.digits)
      ? { ...inner, digits: `-${inner.digits}`, isParenthesized: true }
      : undefined;
  }
  // Accounting programs also write the minus sign last.
  if (/\d[.,]\d\d-$/.test(cell)) return amountIn(`(${cell.slice(0, -1)})`);
  const before = BEFORE.exec(cell);
  if (before) return money(before[1] + before[3], before[2]);
  const number = numberCellIn(cell);
  if (number && (number.unit === '' || tableUnit(number.unit))) return number;
  const after = AFTER.exec(cell);
  if (after) return money(after[1], after[2]);
  const [, digits, measure] = MEASURED.exec(cell) ?? [];
  const measured = measure && isOtherUnit(measure) ? numberCellIn(digits) : undefined;
  return measured && { digits: measured.digits, unit: '', measure };
}

/** Accounting formats write zero as `$ -`, and whole amounts as `5,- €`. */
function money(written: string, currency: string): Amount | undefined {
  const amount: Amount | undefined =
    numberCellIn(written) ?? amountIn(written === '-' ? '0' : written.replace(/(?<=\d[.,])[-–]$/, '00'));
  if (!amount || amount.unit || amount.currency || amount.measure) return undefined;
  return { digits: amount.digits, unit: '', currency, isParenthesized: amount.isParenthesized };
}

/** `(1)` and `(3,4)` are codes, unless their column has currency signs, decimals or plain numbers. */
export function isCertainAmount({ digits, currency, isParenthesized }: Amount, delimiter: string): boolean {
  if (!isParenthesized || currency) return true;
  return /\.\d/.test(digits) || (delimiter !== ',' && /,\d\d?$/.test(digits));
}
