/** Joins texts for a sentence. */

/** `a`, `a and b`, or `a, b and c`. */
export const andList = (texts: readonly string[]): string =>
  texts.length > 1 ? `${texts.slice(0, -1).join(', ')} and ${texts.at(-1)}` : texts.join('');
