/** Escapes a user's text for LaTeX, so that pdfLaTeX prints it and never reads it as a command. */

const GREEK_LETTERS = 'αβγδεζηθικλμνξπρστυφχψωΓΔΘΛΞΠΣΦΨΩ';

/** The commands of `GREEK_LETTERS`, without the backslash. */
export const GREEK_NAMES: readonly string[] =
  `alpha beta gamma delta epsilon zeta eta theta iota kappa lambda mu nu xi pi rho sigma tau upsilon phi chi psi omega
  Gamma Delta Theta Lambda Xi Pi Sigma Phi Psi Omega`.split(/\s+/);

const MATH: Readonly<Record<string, string>> = {
  ...Object.fromEntries([...GREEK_LETTERS].map((letter, i) => [letter, `\\${GREEK_NAMES[i]}`])),
  '<': '<',
  '>': '>',
  '|': '|',
  '−': '-',
  '≤': '\\le',
  '≥': '\\ge',
  '≈': '\\approx',
  '→': '\\to',
  '←': '\\gets',
  '∇': '\\nabla',
  '∞': '\\infty',
  '‖': '\\|',
  '⋆': '\\star',
};

const TEXT: Readonly<Record<string, string>> = {
  '\\': '\\textbackslash{}',
  '^': '\\textasciicircum{}',
  '~': '\\textasciitilde{}',
  '[': '{[}',
  ']': '{]}',
  '"': "''",
};

/** Characters that pdfLaTeX prints without further packages. */
const PRINTABLE = /^(?![«»ÐÞðþ])[ -~¡-ÿćČčěğıłŁńřśŠšżŽž–—‘’“”…]$/;

function escapeCharacter(character: string): string {
  if ('#$%&_{}'.includes(character)) return `\\${character}`;
  if (character in MATH) return `\\ensuremath{${MATH[character]}}`;
  if (PRINTABLE.test(character)) return TEXT[character] ?? character;
  return `{[U+${character.codePointAt(0)?.toString(16).toUpperCase().padStart(4, '0')}]}`;
}

/** The result is one line. A character that pdfLaTeX would reject is printed as its code point. */
export const latexText = (text: string): string =>
  [...text.normalize('NFC').replace(/\s+/g, ' ')].map(escapeCharacter).join('');
