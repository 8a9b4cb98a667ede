/**
 * Unit spellings of other programs and of users: `Gb/sec`, `GB/sec`, `TFLOPS`, `MBytes`, `usec`. Each maps to its
 * possible units, the most likely first. Some are ambiguous, such as `KB`.
 */
import { type Dimension, sameDimension } from './dimension.ts';
import { findUnit, type UnitInfo } from './unit-table.ts';

export interface MeantUnit {
  readonly unit: UnitInfo;
  /** The written unit in multiples of `unit`: a day is 24 h, a Mbit 0.125 MB. */
  readonly times: number;
}

interface Meaning {
  readonly symbol: string;
  readonly times?: number;
}

/** Empty for words that are not units. Units of the language are not included; `findUnit` has them. */
export function unitsMeantBy(word: string): readonly MeantUnit[] {
  const readers = [compute, data, time, frequency, otherWords];
  for (const read of readers) {
    const meanings = read(word);
    if (meanings.length === 0) continue;
    const known = meanings.flatMap(({ symbol, times = 1 }): MeantUnit[] => {
      const unit = findUnit(symbol);
      return unit ? [{ unit, times }] : [];
    });
    return known.filter((one, index) => known.findIndex(({ unit }) => unit === one.unit) === index);
  }
  return [];
}

/**
 * The meanings with the expected dimension. If a rate is expected, an amount without a time is accepted too: `100 Gb`
 * for a link.
 */
export function meaningsFor(word: string, dimension: Dimension): readonly MeantUnit[] {
  return unitsMeantBy(word).filter(({ unit }) => sameDimension(unit.dimension, dimension));
}

const DECIMAL = /^(?:([kmgtpe])|(kilo|mega|giga|tera|peta|exa))$/i;
const BINARY = /^(?:([kmgtpe])i|(kibi|mebi|gibi|tebi|pebi|exbi))$/i;
const PREFIX = '(|[kmgtpe]i?|kilo|mega|giga|tera|peta|exa|kibi|mebi|gibi|tebi|pebi|exbi)';
const PER_SECOND = '(?:\\s*/\\s*s(?:ec(?:ond)?s?)?|\\s+per\\s+s(?:ec(?:ond)?s?)?)';

/** `k` or `K` alone is 1000, `Ki` is 1024. Returns the letter as in the unit table. */
function prefixOf(text: string): { readonly letter: string; readonly isBinary: boolean } | undefined {
  if (text === '') return { letter: '', isBinary: false };
  const isBinary = BINARY.test(text);
  if (!isBinary && !DECIMAL.test(text)) return undefined;
  const first = text.charAt(0).toUpperCase();
  return { letter: isBinary ? `${first}i` : first === 'K' ? 'k' : first, isBinary };
}

/** `TFLOPS` is a rate, as in data sheets, and `TFLOP` an amount. With `/s` it is always a rate. */
function compute(word: string): readonly Meaning[] {
  const found = new RegExp(`^${PREFIX}flop(s?)(${PER_SECOND})?$`, 'i').exec(word);
  const prefix = found && prefixOf(found[1]);
  if (!found || !prefix || prefix.isBinary) return [];
  const [rate, amount] = [{ symbol: `${prefix.letter}FLOP/s` }, { symbol: `${prefix.letter}FLOPs` }];
  if (found[3]) return [rate];
  return found[2] ? [rate, amount] : [amount, rate];
}

/** `GBs` is the plural of GB. */
const DATA = new RegExp(`^${PREFIX}(bytes?|bits?|b)(ps|p/s|s|${PER_SECOND})?$`, 'i');

function data(word: string): readonly Meaning[] {
  const found = DATA.exec(word);
  const prefix = found && prefixOf(found[1]);
  if (!found || !prefix) return [];
  const [, written, base, per] = found;
  const { letter, isBinary } = prefix;
  const inBytes: Meaning[] = [{ symbol: `${letter}B/s` }];
  // There are no binary units of bits, so the rate is converted to bytes.
  const inBits: Meaning[] = isBinary ? [{ symbol: `${letter}B/s`, times: 1 / 8 }] : [{ symbol: `${letter}bps` }];
  if (per && !/^s$/i.test(per))
    return ratesOf(written, base, per).flatMap((what) => (what === 'bits' ? inBits : inBytes));
  const amounts = [{ symbol: `${letter}B` }];
  if (/^bit/i.test(base)) return [{ symbol: `${letter}B`, times: 1 / 8 }, ...inBits];
  // A kilobyte is 1000 or 1024 bytes, depending on the writer. A small `b` after a size usually means bytes.
  if (!isBinary && letter !== '' && (base === 'b' || (written === 'K' && base !== 'b')))
    amounts.push({ symbol: `${letter === 'k' ? 'K' : letter}iB` });
  return base === 'b' ? [...amounts, ...inBits] : [...amounts, ...inBytes];
}

/** A capital B means bytes and a small b bits, if the writer uses both. */
function ratesOf(prefix: string, base: string, per: string): readonly ('bits' | 'bytes')[] {
  if (/^byte/i.test(base)) return ['bytes'];
  if (/^bit/i.test(base)) return ['bits'];
  const isShort = /^ps$/i.test(per);
  if (base === 'B') return isShort && per === 'PS' ? ['bytes', 'bits'] : ['bytes'];
  if (isShort) return ['bits'];
  return prefix !== '' && prefix === prefix.toLowerCase() ? ['bytes', 'bits'] : ['bits'];
}

const SECONDS: Readonly<Record<string, string>> = {
  '': 's',
  m: 'ms',
  milli: 'ms',
  u: 'us',
  µ: 'µs',
  μ: 'µs',
  micro: 'us',
  n: 'ns',
  nano: 'ns',
  p: 'ps',
  pico: 'ps',
};

function time(word: string): readonly Meaning[] {
  const found = /^(milli|micro|nano|pico|[muµμnp]|)(?:s|secs?|seconds?)$/i.exec(word);
  const symbol = found && SECONDS[found[1].toLowerCase()];
  if (symbol) return [{ symbol }];
  const short = /^(milli|micro|nano|pico)s$/i.exec(word);
  if (short) return [{ symbol: SECONDS[short[1].toLowerCase()] }];
  if (/^(?:mins?|minutes?)$/i.test(word)) return [{ symbol: 'min' }];
  if (/^(?:hr?s?|hours?)$/i.test(word)) return [{ symbol: 'h' }];
  if (word === 'm') return [{ symbol: 'min' }, { symbol: 'ms' }];
  return /^(?:d|days?)$/i.test(word) ? [{ symbol: 'h', times: 24 }] : [];
}

function frequency(word: string): readonly Meaning[] {
  const found = /^([kmgt]|kilo|mega|giga|tera|)(?:hz|hertz)$/i.exec(word);
  const prefix = found && prefixOf(found[1]);
  if (!prefix) return [];
  return [prefix.letter === 'T' ? { symbol: 'GHz', times: 1000 } : { symbol: `${prefix.letter}Hz` }];
}

/** `100 GbE`, and single letters of programs that write sizes as `128M` and rates as `100G`. */
function otherWords(word: string): readonly Meaning[] {
  if (/^g(?:b|ig)e$/i.test(word)) return [{ symbol: 'Gbps' }];
  if (/^(?:percent|pct)$/i.test(word)) return [{ symbol: '%' }];
  if (!/^[kKMGTP]$/.test(word)) return [];
  const letter = word.toUpperCase();
  const decimal = letter === 'K' ? 'k' : letter;
  return ['iB', 'B', 'bps', 'B/s', 'FLOP/s', 'FLOPs', 'Hz'].map((rest) => ({
    symbol: `${rest === 'iB' ? letter : decimal}${rest}`,
  }));
}
