/** Decides whether a backslash in a quoted text begins an escape or a TeX command, and warns of commands that are lost. */
import type { Issue } from '../../runtime/api/issue.ts';
import { latexFormula } from '../../runtime/base/text/latex-formula.ts';
import { commandsIn, TEX_COMMANDS } from '../../runtime/base/text/tex-commands.ts';
import { FORMULA, unicodeText } from '../../runtime/charts/drawing/text-spans.ts';
import { replaceBy, warning } from '../semantics/issues.ts';
import { LEXEME } from './lexemes.ts';
import type { MarkedIssue } from './syntax-errors.ts';

const CODE = 'text/tex-command';
const FORMULAS = new RegExp(FORMULA, 'g');
const ESCAPES = /\\(?:([a-zA-Z]+)(\{?)|.)/g;
/** Common commands of text that would otherwise be read as an escape and a word. */
const TEXT_COMMANDS = /^(?:new(?:line|page|command)|noindent|normalsize|today|tiny|text[a-z]{2,}|bf|rm|it|em)$/;
/** `\ne.g.` and `\ni.e.` begin a line. */
const ABBREVIATION = /\\n[a-z]\.[a-z]\./g;
/** A path with the separators of Windows has a diagnostic of its own. */
const PATH = /^"[^{$]+\.[a-z]\w+"$/i;
const MEANINGS: Readonly<Record<string, string>> = {
  b: 'a backspace',
  f: 'a form feed',
  n: 'a line break',
  r: 'a carriage return',
  t: 'a tab',
  v: 'a vertical tab',
};

/** The escapes that look like commands. A word after a line break or a tab usually is none. */
function commandEscapes(source: string): readonly { readonly name: string; readonly index: number }[] {
  return [...blanked(source, ABBREVIATION).matchAll(ESCAPES)].flatMap(({ 1: name = '', 2: brace, index }) => {
    const isKnown = TEX_COMMANDS.has(name) || TEXT_COMMANDS.test(name);
    return isKnown || (name.length > 2 && (brace || !/^[nt]/.test(name))) ? [{ name, index }] : [];
  });
}

const blanked = (source: string, pattern: RegExp): string => source.replace(pattern, (part) => ' '.repeat(part.length));

/** Whether single backslashes begin commands, as in `"$\nabla f$"`, but not in `"5$\nor 6$"` or `"$\\nabla f$"`. */
function isRaw(formula: string): boolean {
  if (/\\[\\"]/.test(formula) || formula.search(ABBREVIATION) >= 0) return false;
  return unicodeText(formula) !== formula || commandEscapes(formula).length > 0;
}

/** Escapes the backslashes of commands in the source of a text. */
export const withRawFormulas = (source: string): string =>
  source.replace(FORMULAS, (formula) => (isRaw(formula) ? formula.replaceAll('\\', '\\\\') : formula));

export function lostTexCommands(file: string): readonly MarkedIssue[] {
  if (!file.includes('\\')) return [];
  const texts = [...file.matchAll(LEXEME)].filter(([lexeme]) => lexeme.startsWith('"') && !PATH.test(lexeme));
  return texts.flatMap(({ 0: source, index: offset }) => {
    const found: MarkedIssue[] = [];
    const mark = (issue: Issue | undefined, index: number, length: number): void => {
      if (issue) found.push({ issue, start: offset + index, end: offset + index + length });
    };
    const outside = source.replace(FORMULAS, (formula, index: number) => {
      if (!isRaw(formula)) return formula;
      mark(formulaIssue(formula.slice(1, -1)), index, formula.length);
      return ' '.repeat(formula.length);
    });
    for (const { name, index } of commandEscapes(outside)) mark(escapeIssue(name), index, name.length + 1);
    return found;
  });
}

function formulaIssue(formula: string): Issue | undefined {
  const commands = commandsIn(formula);
  if (commands.length === 0 || latexFormula(formula) !== undefined) return undefined;
  const unknown = commands.find((name) => !TEX_COMMANDS.has(name));
  return unknown
    ? warning(
        CODE,
        `formulas cannot use \`\\${unknown}\`, so this one is printed as text`,
        'use standard math commands, such as `\\operatorname{name}`',
      )
    : warning(
        CODE,
        'this formula cannot be typeset, so it is printed as text',
        'check its braces, arguments and scripts',
      );
}

function escapeIssue(name: string): Issue {
  const meaning = MEANINGS[name[0]];
  const read = meaning ? `${meaning} and \`${name.slice(1)}\`` : `\`${name}\``;
  const message = `\`\\${name}\` looks like a TeX command, but is read as ${read}`;
  const hint = `only math commands between dollar signs are typeset; write \`\\\\${name}\` to print the backslash`;
  return { ...warning(CODE, message, hint), fixes: [replaceBy(`\\\\${name}`)] };
}
