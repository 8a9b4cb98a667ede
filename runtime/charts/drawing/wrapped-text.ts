/** Breaks the texts of a drawing into lines. */
import { FORMULA } from './text-spans.ts';

/** Breaks at blanks. A word that is wider than `width` has a line of its own; an empty text has no line. */
export function wrappedText(text: string, width: number, measure: (text: string) => number): readonly string[] {
  const lines: string[] = [];
  for (const word of text === '' ? [] : splitOutsideFormulas(text, / /)) {
    const longer = `${lines.at(-1)} ${word}`;
    if (lines.length > 0 && measure(longer) <= width) lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return lines;
}

/** Breaks the label of a bar before opening brackets, and at blanks except between a name and its value. */
export function wrappedLabel(text: string, width: number, measure: (text: string) => number): readonly string[] {
  const lines = [''];
  for (const piece of splitOutsideFormulas(text, /(?<=[^:=] )(?!=)|(?=\()/)) {
    const longer = lines.at(-1) + piece;
    if (longer === piece || measure(longer.trimEnd()) <= width) lines[lines.length - 1] = longer;
    else lines.push(piece);
  }
  return lines.map((line) => line.trimEnd());
}

function splitOutsideFormulas(text: string, separator: RegExp): readonly string[] {
  const pieces = [''];
  text.split(new RegExp(`(${FORMULA.source})`)).forEach((part, i) => {
    const [first = '', ...others] = i % 2 === 0 ? part.split(separator) : [part];
    pieces[pieces.length - 1] += first;
    pieces.push(...others);
  });
  return pieces;
}
