/** Wraps the text of a table cell to a number of terminal columns. */
import stringWidth from 'string-width';

const PUNCTUATION = new Set('\\/_.,;-');

const isBlank = (character: string): boolean => /^\s$/.test(character);

/** Breaks at the last blank that fits, otherwise after the last punctuation mark, otherwise inside the word. */
export function wrapText(text: string, width: number): string[] {
  const characters = splitCharacters(text);
  const lines: string[] = [];
  let start = 0;
  while (start < characters.length) {
    const end = findLineEnd(characters, start, width);
    lines.push(characters.slice(start, end).join('').trimEnd());
    start = end;
    while (start < characters.length && isBlank(characters[start])) start++;
  }
  return lines;
}

function findLineEnd(characters: readonly string[], start: number, width: number): number {
  // A line has at least one character, even if that is too wide.
  let limit = start + 1;
  let used = characterWidth(characters[start]);
  while (limit < characters.length && used + characterWidth(characters[limit]) <= width)
    used += characterWidth(characters[limit++]);
  if (limit === characters.length) return limit;
  for (let end = limit; end > start; end--) if (isBlank(characters[end])) return end;
  for (let end = limit; end > start + 1; end--) if (PUNCTUATION.has(characters[end - 1])) return end;
  return limit;
}

/** Keeps accents with their letters. Segmenting is slow, and ASCII does not need it. */
function splitCharacters(text: string): string[] {
  if (/^[ -~]*$/.test(text)) return [...text];
  return Array.from(new Intl.Segmenter().segment(text), ({ segment }) => segment);
}

const characterWidth = (character: string): number => (/^[ -~]$/.test(character) ? 1 : stringWidth(character));
