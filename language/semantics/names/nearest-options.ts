/** The options of a parameter that an unknown word probably means, best first. */
import distance from 'leven';
import { nearest, plainName } from './nearest.ts';
import { hasWords, wordsOf } from './same-words.ts';

const digitsOf = (name: string): string => name.replace(/\D/g, '');

/** `options` maps each to its description, which has the terms of other software, such as GPipe. */
export function nearestOptions(name: string, options: Readonly<Record<string, string>>): readonly string[] {
  const words = Object.keys(options);
  // `bfloat16` is `bf16`, and never `fp32`.
  const sameDigits = words.filter((word) => digitsOf(word) === digitsOf(name));
  if (digitsOf(name) !== '' && sameDigits.length > 0) {
    const far = (word: string): number => distance(name.toLowerCase(), word) + (word[0] === name[0] ? 0 : name.length);
    return sameDigits.toSorted((a, b) => far(a) - far(b)).slice(0, 1);
  }
  const typos = nearest(name, sameDigits);
  if (typos.length > 0) return typos;
  const termsOf = (word: string) => (options[word].match(/[\w-]+/g) ?? []).map(plainName);
  const described = words.filter((word) => name.length > 2 && termsOf(word).includes(plainName(name)));
  return described.length > 0 ? described : words.filter((word) => hasWords(wordsOf(name), wordsOf(word)));
}
