/** Counts words and numbers, but no signs that stand alone, such as `=`. */
export const countWords = (text: string | null): number =>
  (text ?? '').split(/\s+/).filter((word) => /[\p{L}\d]/u.test(word)).length;
