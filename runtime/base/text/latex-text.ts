/** Escapes a user's text for LaTeX, so that pdfLaTeX prints it and never reads it as a command. */
import { TEX_ACCENTS, TEX_SYMBOLS } from './tex-symbols.ts';

/** The commands of Greek letters, without the backslash. */
export const GREEK_NAMES: readonly string[] = [...TEX_SYMBOLS].flatMap(([name, letter]) =>
  /\p{Script=Greek}/u.test(letter) ? [name] : [],
);

const MATH: Readonly<Record<string, string>> = {
  ...Object.fromEntries([...TEX_SYMBOLS].map(([name, character]) => [character, `\\${name}`])),
  '<': '<',
  '>': '>',
  '|': '|',
  '−': '-',
  '‖': '\\|',
};

const TEXT: Readonly<Record<string, string>> = {
  '\\': '\\textbackslash{}',
  '^': '\\textasciicircum{}',
  '~': '\\textasciitilde{}',
  '[': '{[}',
  ']': '{]}',
  '*': '{*}',
  '"': "''",
};

/** Characters that pdfLaTeX prints without further packages. */
const PRINTABLE = /^(?![«»ÐÞðþ])[ -~¡-ÿćČčěğıłŁńřśŠšżŽž–—‘’“”…]$/;

function escapeCharacter(character: string): string {
  if ('#$%&_{}'.includes(character)) return `\\${character}`;
  if (character in MATH) return `\\ensuremath{${MATH[character]}}`;
  if (PRINTABLE.test(character)) return TEXT[character] ?? character;
  // Letters such as ℝ, and those with a rare accent.
  const decomposed = character.normalize('NFKD');
  if (decomposed !== character) return escapeLetters(decomposed);
  return `{[U+${character.codePointAt(0)?.toString(16).toUpperCase().padStart(4, '0')}]}`;
}

function escapeLetters(text: string): string {
  return text.replace(/(.)(\p{M}?)/gsu, (_, letter: string, mark: string) => {
    const accent = [...TEX_ACCENTS].find(([, character]) => character === mark);
    if (accent) return `\\ensuremath{\\${accent[0]}{\\mbox{${escapeCharacter(letter)}}}}`;
    return escapeCharacter(letter) + (mark && escapeCharacter(mark));
  });
}

/** The result is one line. A character that pdfLaTeX would reject is printed as its code point. */
export const latexText = (text: string): string =>
  escapeLetters(text.normalize('NFC').replace(/[\s\p{Cc}]+/gu, ' ')).replace(/-(?=-)/g, '-{}');
