/** Finds the unit meant by an unknown word after a number: `16 gb/s`, `150 nanoseconds`. */
import distance from 'leven';
import { sameDimension } from '../../runtime/base/units/dimension.ts';
import { unitsMeantBy } from '../../runtime/base/units/unit-spellings.ts';
import { UNITS } from '../../runtime/base/units/unit-table.ts';

const NUMBER_BEFORE = /(?<![\w.])[0-9][0-9_]*(\.[0-9_]+)?([eE][+-]?[0-9]+)?[ \t\u00a0\u2009\u202f]*$/;
const WORD = /^[A-Za-zµμ]\w*(\/[A-Za-z]\w*)?/;

export interface MisspeltUnit {
  /** As written. */
  readonly text: string;
  /** Units that may have been meant, best first. */
  readonly near: readonly string[];
}

/** The word that begins at `offset`, if a number is before it. */
export function misspeltUnitAt(text: string, offset: number): MisspeltUnit | undefined {
  const line =
    text
      .slice(0, offset)
      .split(/[\r\n]/)
      .pop() ?? '';
  const word = WORD.exec(text.slice(offset))?.[0];
  if (!word || !NUMBER_BEFORE.test(line)) return undefined;
  return { text: word, near: unitsLike(word) };
}

/** Units that the word is another spelling of; otherwise units with the same letters or one letter changed. */
export function unitsLike(word: string): readonly string[] {
  const meant = unitsMeantBy(word).filter(({ times }) => times === 1);
  const [first] = meant;
  if (first) {
    const alike = meant.filter(({ unit }) => sameDimension(unit.dimension, first.unit.dimension));
    return alike.map(({ unit }) => unit.symbol);
  }
  // `GT/s` and `MT/s` count transfers of buses and memory, not bytes.
  if (word.length < 2 || /T\/s$/.test(word)) return [];
  const letters = (text: string): string => [...text].sort().join('');
  // The first letter is the prefix; another one would change the amount.
  return UNITS.filter(({ isAlias }) => !isAlias)
    .map((unit) => unit.symbol)
    .filter((symbol) => symbol[0] === word[0] && Math.abs(symbol.length - word.length) <= 1)
    .filter(
      (symbol) =>
        letters(symbol) === letters(word) || ((word.length > 2 || symbol.length < 2) && distance(symbol, word) <= 1),
    )
    .slice(0, 3);
}
