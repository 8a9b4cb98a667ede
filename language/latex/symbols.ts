/** Chooses the mathematical symbol of each name in an algorithm box. Different names never get the same symbol. */
import { GREEK_NAMES } from '../../runtime/base/text/latex-text.ts';

/** The notation of papers, in order of preference. The names with a space are the box's own. */
const CONVENTIONS: ReadonlyMap<string, readonly string[]> = new Map([
  ['lr', ['eta', 'gamma']],
  ['eps', ['epsilon']],
  ['step', ['t', 'k', 's']],
  ['workers', ['n', 'N']],
  ['worker', ['i', 'w', 'c', 'p', 'q']],
  ['dimension', ['d', 'D']],
  ['smoothness', ['L']],
  ['rmsSmoothness', ['Lrms']],
  ['gradient', ['g', 'G']],
  ['computedAt', ['xOld', 'xStale']],
  ['other worker', ['j', 'l', 'r', 'a', 'b']],
  ['objective function', ['f', 'F']],
  ['random batch', ['xi', 'zeta']],
  ['mixing matrix', ['W', 'A']],
  ['push matrix', ['P', 'Pi']],
  ['localSamples', ['m', 'M', 'S']],
  ['compression error', ['e', 'E', 'delta']],
  ['sent vector', ['v', 'u', 'z']],
]);

/** `subscript` is LaTeX, such as the index of a worker. */
export type SymbolOf = (name: string, subscript?: string) => string;

export const escapeName = (name: string): string => name.replace(/[_ ]/g, '\\$&');

/** By the last word of a name such as `xHat`. */
const ACCENTS: ReadonlyMap<string, string> = new Map([
  ['Hat', '\\hat'],
  ['Bar', '\\bar'],
  ['Tilde', '\\tilde'],
  ['Dot', '\\dot'],
]);
const SUPERSCRIPTS: ReadonlyMap<string, string> = new Map([
  ['Star', '\\star'],
  ['Prime', '\\prime'],
  ['Plus', '+'],
  ['Half', '(1/2)'],
]);

/** `x_hat` is `xHat`. */
const camelCase = (name: string): string =>
  name.replace(/_([hbts])(at|ar|ilde|tar)$/, (_, first, rest) => first.toUpperCase() + rest);

const letterOf = (name: string): string | undefined =>
  GREEK_NAMES.includes(name) ? `\\${name}` : /^[A-Za-z]$/.test(name) ? name : undefined;

/** A word after a letter is its accent or superscript: `xHat`, `betaStar`, `xOld`. */
function stemFormula(stem: string): string {
  const [, first = '', word = ''] = /^([A-Za-z][a-z]*)([A-Z][a-z]+)$/.exec(stem) ?? [];
  const letter = letterOf(first);
  if (!letter) return letterOf(stem) ?? `\\mathit{${escapeName(stem)}}`;
  const accent = ACCENTS.get(word);
  return accent ? `${accent}{${letter}}` : `${letter}^{${SUPERSCRIPTS.get(word) ?? `\\mathrm{${word.toLowerCase()}}`}}`;
}

/** `taken` are the names that the text declares or reads. */
export function createSymbols(taken: ReadonlySet<string>): SymbolOf {
  return (name, subscript) => {
    const chosen = CONVENTIONS.get(name)?.find((candidate) => !taken.has(candidate)) ?? name;
    const [, stem = chosen, digits] = /^([A-Za-z]+)(\d+)$/.exec(chosen) ?? [];
    const base = stemFormula(taken.has(camelCase(stem)) ? stem : camelCase(stem));
    const subscripts = [digits, subscript].filter(Boolean).join(',');
    return subscripts ? `${base}_{${subscripts}}` : base;
  };
}
