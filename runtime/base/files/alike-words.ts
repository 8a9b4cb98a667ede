/** Finds two spellings of a word that only differ in letter case, width, or a full stop, which people rarely mean. */

/** The first such pair, as text for a message. */
export function alikeWords(words: ReadonlySet<string>): string | undefined {
  const spellings = new Map<string, string>();
  for (const word of words) {
    const plain = word.normalize('NFKC').toLowerCase().replace(/\.$/, '');
    if (plain !== '' && spellings.has(plain)) return `\`${spellings.get(plain)}\` and \`${word}\``;
    spellings.set(plain, word);
  }
  return undefined;
}
