/** Chooses the mathematical symbol of each name in an algorithm box. Different names never get the same symbol. */
import { GREEK_NAMES } from '../../runtime/base/text/latex-text.ts';

/** The notation of papers, in order of preference. The names with a space are the box's own. */
const CONVENTIONS: ReadonlyMap<string, readonly string[]> = new Map([
  ['lr', ['eta', 'gamma']],
  ['eps', ['epsilon']],
  ['step', ['t', 'k']],
  ['workers', ['n', 'N']],
  ['worker', ['i', 'w']],
  ['dimension', ['d', 'D']],
  ['smoothness', ['L']],
  ['rmsSmoothness', ['Lrms']],
  ['gradient', ['g', 'G']],
  ['other worker', ['j', 'l', 'r']],
  ['objective function', ['f', 'F']],
  ['random batch', ['xi', 'zeta']],
  ['mixing matrix', ['W', 'A']],
]);

/** `subscript` is LaTeX, such as the index of a worker. */
export type SymbolOf = (name: string, subscript?: string) => string;

export const escapeName = (name: string): string => name.replace(/[_ ]/g, '\\$&');

/** `taken` are the names that the text declares or reads. */
export function createSymbols(taken: ReadonlySet<string>): SymbolOf {
  return (name, subscript) => {
    const chosen = CONVENTIONS.get(name)?.find((candidate) => !taken.has(candidate)) ?? name;
    const [, stem = chosen, digits] = /^([A-Za-z]+)(\d+)$/.exec(chosen) ?? [];
    const base = GREEK_NAMES.includes(stem)
      ? `\\${stem}`
      : /^[A-Za-z]$/.test(stem)
        ? stem
        : `\\mathit{${escapeName(stem)}}`;
    const subscripts = [digits, subscript].filter(Boolean).join(',');
    return subscripts ? `${base}_{${subscripts}}` : base;
  };
}
