/** The changes of one token that are worth trying near a syntax error, with how unusual the mistake would be. */
import distance from 'leven';
import { isSwapOf } from '../semantics/names/nearest.ts';
import { advance, type NextToken, type ParserState } from '../syntax/parser-state.ts';
import type { SourceToken } from '../syntax/source-tokens.ts';

export interface TokenChange {
  /** `append` inserts at the end of the line before the token; `split` inserts within the token. */
  readonly action: 'insert' | 'append' | 'delete' | 'replace' | 'split';
  /** The index of the token. */
  readonly index: number;
  /** The new keyword or sign; empty for `delete`. */
  readonly text: string;
  /** For `split`: the number of characters before the new sign. */
  readonly column?: number;
  /** Lower for more common mistakes; 1 for a forgotten sign. */
  readonly cost: number;
}

export const TYPO_COST = 0.5;
/** From this cost on, a change drops something that may have a meaning. */
export const LOSSY_COST = 2;

/** Other operators, and values, cannot be guessed. */
const INSERTION_COSTS: Readonly<Record<string, number>> = {
  ...Object.fromEntries([...',:=)]{'].map((sign) => [sign, 1])),
  '}': 1.1,
  '*': 1.1,
  '(': 1.2,
  '[': 1.3,
  '..<': 1.5,
  '..': 1.6,
  '<->': 1,
};

/** Signs that are typed in place of each other. */
const CONFUSED = [
  ['(', '[', '{'],
  [')', ']', '}'],
  ['=', ':', '=='],
  [',', '.', ':'],
];

const isWord = (text: string): boolean => /^[a-z]/i.test(text);

export interface ChangePlace {
  readonly tokens: readonly SourceToken[];
  readonly index: number;
  /** Before the token. */
  readonly state: ParserState;
  /** Whether the parser stops at this token. */
  readonly isError: boolean;
  /** Whether a word is built in, or the file has it more often than `nOwnUses` times. */
  readonly isKnown: (word: string, nOwnUses?: number) => boolean;
}

export function changesAt(place: ChangePlace): TokenChange[] {
  const { tokens, index, state } = place;
  const keywords = new Map<string, NextToken>();
  for (const next of state.next.filter(({ path }) => !path.node.isName)) {
    for (const type of next.types) if (!/^[A-Z]/.test(type)) keywords.set(type, next);
  }
  const insertions = [...keywords].flatMap(([text, next]) => insertion(place, text, next));
  if (index === tokens.length) return insertions;
  const replacements = [...keywords].flatMap(([text, next]) => replacement(place, text, next));
  return [...insertions, ...replacements, ...deletion(place), ...splits(place)];
}

/** Keywords that only connect the parts of a statement, so that they follow from the other parts. */
const isConnective = ({ path: { node } }: NextToken): boolean =>
  !['operator', 'update', 'value', 'mode', 'collective'].includes(node.property ?? '');

function insertion({ tokens, index, state }: ChangePlace, text: string, next: NextToken): TokenChange[] {
  const { rule } = next.path.node;
  const type = tokens[index]?.type ?? 'ID';
  if (next.begins && type !== 'ID' && advance(state, type, 'begins')) return [];
  let cost: number | undefined = rule === 'TypeName' ? 1 : INSERTION_COSTS[text];
  if (isWord(text) && isConnective(next)) cost = rule === 'Setting' || rule === 'Goal' ? 1.5 : 1;
  if (cost === undefined) return [];
  if (text === '(' && rule === 'Primary' && !needsParentheses(tokens, index)) cost += 0.5;
  if (text === '(' && rule === 'Postfix' && (tokens[index - 1].type !== 'ID' || tokens[index]?.type === '('))
    cost += 0.6;
  if (tokens[index]?.isFirstOnLine === false) return [{ action: 'insert', index, text, cost }];
  const isIndented = tokens[index]?.indent > tokens[index - 1]?.indent;
  const endsLine = !isWord(text) || next.path.node.next[0].distance === 0;
  if (index === tokens.length || (endsLine && !next.begins))
    return ['*', ':', '=', '..', '..<'].includes(text) && !isIndented ? [] : [{ action: 'append', index, text, cost }];
  return [{ action: 'insert', index, text, cost }];
}

/** Whether the tokens up to the next unmatched `)` have an operator of low precedence. */
function needsParentheses(tokens: readonly SourceToken[], from: number): boolean {
  let depth = 0;
  for (let index = from; index < tokens.length && depth >= 0; index++) {
    const { type } = tokens[index];
    if (depth === 0 && ['+', '-', ',', 'then', 'or', 'xor'].includes(type)) return true;
    depth += Number(type === '(' || type === '[') - Number(type === ')' || type === ']');
  }
  return false;
}

function replacement({ tokens, index, isError }: ChangePlace, text: string, next: NextToken): TokenChange[] {
  const { type, text: written, mayBegin } = tokens[index];
  const change = (cost: number): TokenChange[] => [{ action: 'replace', index, text, cost }];
  if (written === text) return [];
  if (!isWord(text) || !isWord(written))
    return CONFUSED.some((signs) => signs.includes(text) && signs.includes(written)) ? change(1.8) : [];
  const edits = isSwapOf(written, text) ? 1 : distance(written.toLowerCase(), text);
  if (written.length > 1 && edits <= (text.length > 5 ? 2 : 1))
    return change(edits > 1 || written.length < 3 ? 1.4 : TYPO_COST);
  return isError && !mayBegin && isConnective(next) ? change(type === 'ID' ? 2.2 : 1.8) : [];
}

function hasExtraClosingBrace(tokens: ChangePlace['tokens']): boolean {
  const count = (brace: string): number => tokens.filter(({ type }) => type === brace).length;
  return count('}') > count('{');
}

/** An operator or keyword before the error is the end of an unfinished line, not a token too many. */
function deletion({ tokens, index, isError }: ChangePlace): TokenChange[] {
  const { text } = tokens[index];
  const change = (cost: number): TokenChange[] => [{ action: 'delete', index, text: '', cost }];
  if (text === '}' && !isError && !hasExtraClosingBrace(tokens)) return [];
  if (/^[()[\]{}]$/.test(text))
    return /^[([{]$/.test(text) && tokens[index + 1]?.isFirstOnLine !== false ? [] : change(isError ? 1.6 : 1.9);
  if (tokens[index].isFirstOnLine) return [];
  if (text === tokens[index - 1].text) return change(/^\d/.test(text) ? 1.5 : 1.15);
  if (text === ',') return change(1.6);
  return isError ? change(/^[\w"]/.test(text) ? LOSSY_COST + 1 : LOSSY_COST) : [];
}

/** Without its opening bracket, a name merges with its first argument: `torus8, 8)`. */
function splits({ tokens, index, isKnown }: ChangePlace): TokenChange[] {
  const { type, text: word } = tokens[index];
  if (type !== 'ID' || word.length > 60 || isKnown(word, 1)) return [];
  return [...word].flatMap((_, column) => {
    const isFirstKnown = isKnown(word.slice(0, column));
    const isSecondKnown = isKnown(word.slice(column)) || /\d/.test(word[column]);
    if (column === 0 || !(isFirstKnown || isSecondKnown)) return [];
    const cost = 0.8 + (isFirstKnown ? 0 : 0.3) + (isSecondKnown ? 0 : 0.2);
    return ['(', '['].map((text): TokenChange => ({ action: 'split', index, text, column, cost }));
  });
}

/** Inserts `}` before the first line that is not indented further than the line of the open `{`. */
export function braceByIndentation(tokens: readonly SourceToken[], last: number): TokenChange[] {
  const open: number[] = [];
  const changes: TokenChange[] = [];
  for (const [index, { type, indent, isFirstOnLine }] of tokens.slice(0, last + 1).entries()) {
    const isOutside = isFirstOnLine && indent + Number(type === '}') <= (open.at(-1) ?? -1);
    if (isOutside && tokens[index - 1].type !== '{' && changes.length === 0)
      changes.push({ action: 'append', index, text: '}', cost: 0.9 });
    if (type === '{') open.push(indent);
    if (type === '}') open.pop();
    if (open.length === 0) changes.length = 0;
  }
  return changes;
}
