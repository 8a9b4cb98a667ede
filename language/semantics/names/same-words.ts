/** Compares names by their words, in any order and form: `failedLinks` and `link failure`. */
import { memoizeText } from '../../../runtime/api/memoize-text.ts';

/** Words that do not change what a name means. */
const FILLERS: ReadonlySet<string> = new Set(['n', 'num', 'number', 'of', 'use', 'enable', 'final', 'type']);
/** Letters from which a word counts as an abbreviation of a longer one. */
const MIN_ABBREVIATION = 4;

export const wordsOf = memoizeText((name): readonly string[] => {
  const words = name.match(/[A-Z]+(?![a-z])\d*|[A-Z]?[a-z]+\d*|\d+/g) ?? [];
  return words.map((word) => word.toLowerCase()).filter((word) => !FILLERS.has(word));
});

const stemOf = memoizeText((word) => word.replace(/(?<=.{4})(?:ure|ing|ed|ion|er|or)?s?$/, ''));

function isSameWord(a: string, b: string): boolean {
  const [short, long] = [stemOf(a), stemOf(b)].sort((x, y) => x.length - y.length);
  return short === long || (short.length >= MIN_ABBREVIATION && long.startsWith(short) && !/\d/.test(long));
}

export const hasWords = (words: readonly string[], wanted: readonly string[]): boolean =>
  wanted.length > 0 && wanted.every((one) => words.some((word) => isSameWord(one, word)));

export function haveSameWords(name: string, other: string): boolean {
  const [a, b] = [wordsOf(name), wordsOf(other)];
  // A single word says too little to be an abbreviation: `alpha` is not `alphabet`.
  if (a.length === 1 && b.length === 1) return stemOf(a[0]) === stemOf(b[0]);
  return a.length === b.length && hasWords(a, b) && hasWords(b, a);
}

/** For the names of kinds, which are more specific: `async` for `asynchronous`. */
export const abbreviates = (word: string, name: string): boolean =>
  word.length >= MIN_ABBREVIATION && wordsOf(name).length === 1 && name.startsWith(word);
