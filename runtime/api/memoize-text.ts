/** Caches a pure function of a word, for searches that compare one word with all names of the catalog. */

/** Several times the words of the catalog. Beyond it the cache starts again, which is cheaper than tracking their use. */
const MAX_ENTRIES = 20_000;

export function memoizeText<T extends string | readonly string[]>(compute: (text: string) => T): (text: string) => T {
  const results = new Map<string, T>();
  return (text) => {
    const known = results.get(text);
    if (known !== undefined) return known;
    if (results.size >= MAX_ENTRIES) results.clear();
    const result = compute(text);
    results.set(text, result);
    return result;
  };
}
