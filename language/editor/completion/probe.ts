/**
 * Finds the place of the cursor. The declaration around it is parsed again with a placeholder at the cursor, so that
 * unfinished lines have a syntax tree, and the time does not depend on the length of the file.
 */
import { type AstNode, AstUtils, CstUtils, type LangiumDocument, type LangiumParser } from 'langium';
import { LINE_WORDS } from '../../../runtime/api/reserved-words.ts';
import { SETTINGS } from '../../../runtime/api/settings.ts';
import * as ast from '../../generated/ast.ts';
import { bodyAround } from '../../semantics/bodies/body-locals.ts';
import type { StatementOfKind } from '../../semantics/expectation.ts';
import { referredName } from '../../semantics/names/referred-name.ts';
import { isCollectiveWord } from '../../semantics/operations/collective-words.ts';
import { STATEMENTS } from '../../syntax/first-words.ts';
import { type BodyPlace, bodyPlaceOf, bodyWordsAfter } from './body-place.ts';

const PLACEHOLDER = 'cursor__here';

export type CursorPlace =
  | { readonly is: 'declaration' }
  | { readonly is: 'statement'; readonly experiment: ast.Experiment | undefined }
  /** The beginning of a line in a body; `node` is the placeholder, if the text could be parsed. */
  | { readonly is: 'bodyStatement'; readonly body: BodyPlace; readonly node: AstNode | undefined }
  | { readonly is: 'typeName'; readonly isOfFunction: boolean }
  /** After the dot of a part: `s[0].` */
  | { readonly is: 'member'; readonly node: ast.Member }
  | { readonly is: 'expression'; readonly node: ast.NameReference }
  | { readonly is: 'argumentName'; readonly argument: ast.Argument }
  | { readonly is: 'axisName'; readonly node: AstNode }
  /** The name that a `vary` or `search` line declares. */
  | { readonly is: 'newAxis'; readonly axis: ast.Axis }
  | { readonly is: 'importedName'; readonly entry: ast.Import }
  | { readonly is: 'statementKind'; readonly statement: StatementOfKind }
  /** After a complete expression; `words` are the keywords that can follow. */
  | { readonly is: 'continuation'; readonly words: readonly string[] }
  /** After a number; `typed` is the number with its blanks, `words` are keywords that can follow instead of a unit. */
  | {
      readonly is: 'unit';
      readonly number: string;
      readonly typed: string;
      readonly node: ast.Expression | undefined;
      readonly words: readonly string[];
    }
  | { readonly is: 'nothing' };

export interface Probe {
  readonly place: CursorPlace;
  /** Offsets of the text that the completion replaces. */
  readonly start: number;
  readonly end: number;
}

export function probe(parser: LangiumParser, document: LangiumDocument, offset: number): Probe {
  const text = document.textDocument.getText();
  if (isInsideCommentOrText(text, offset)) return { place: { is: 'nothing' }, start: offset, end: offset };
  const before = text.slice(0, offset);
  const number = /(?<![\w.])([0-9][0-9_]*(?:\.[0-9_]+)?)([ \t]*)([A-Za-zµμ%][A-Za-z/]*)?$/.exec(before);
  const word = /[A-Za-z_]\w*$/.exec(before)?.[0] ?? '';
  const start = offset - (number ? number[0].length : word.length);
  const tail = number ? /^[A-Za-z/]*/ : /^\w*/;
  const end = offset + (tail.exec(text.slice(offset))?.[0].length ?? 0);
  if (number) return { place: unitPlace(parser, document, start, offset, end, number), start, end };
  return { place: placeAt(parser, document, start, end), start, end };
}

function placeAt(parser: LangiumParser, document: LangiumDocument, start: number, end: number): CursorPlace {
  const text = document.textDocument.getText();
  const line = lineBefore(text, start);
  const depth = braceDepth(text.slice(0, start));
  const isFirst = line.trim() === '';
  const last = lastToken(text.slice(0, start));
  // A newer word can also be a name, so that only the first one of a line needs a value.
  const wantsValue = wantsMore(last) || (!isFirst && STATEMENTS.includes(line.trim()));
  const isImported = /^\s*import\s*\{[^}]*$/.test(line);
  if (isFirst && depth === 0 && !wantsMore(last)) return { is: 'declaration' };
  const body = bodyPlaceOf(stripComments(text.slice(sliceStart(text, start), start)));
  const found = parseWithPlaceholder(parser, document, start, end);
  if (isImported) return found?.place ?? { is: 'nothing' };
  if (body && (/^[{}]$/.test(last) || (isFirst && !wantsMore(last)))) {
    return { is: 'bodyStatement', body, node: found?.node };
  }
  if (isFirst && depth > 0 && !wantsMore(last)) {
    return { is: 'statement', experiment: found?.model.declarations.find(ast.isExperiment) };
  }
  // After a complete expression the parser accepts the placeholder in several ways, so the words of the line decide.
  if (!wantsValue) return { is: 'continuation', words: wordsAfter(statementBefore(text, start)) };
  return found?.place ?? { is: 'nothing' };
}

function unitPlace(
  parser: LangiumParser,
  document: LangiumDocument,
  start: number,
  offset: number,
  end: number,
  [, number, blank]: RegExpExecArray,
): CursorPlace {
  const text = document.textDocument.getText();
  const found = parseWithPlaceholder(parser, document, start, end);
  const node = found?.place?.is === 'expression' ? found.place.node : undefined;
  const words = blank === '' ? [] : wordsAfter(statementBefore(text, offset));
  return { is: 'unit', number, typed: `${number}${blank}`, node, words };
}

interface Parsed {
  readonly model: ast.Model;
  /** The node that contains the placeholder. */
  readonly node: AstNode | undefined;
  readonly place: CursorPlace | undefined;
}

function parseWithPlaceholder(
  parser: LangiumParser,
  document: LangiumDocument,
  start: number,
  end: number,
): Parsed | undefined {
  const text = document.textDocument.getText();
  const from = sliceStart(text, start);
  const slice = `${text.slice(from, start)}${PLACEHOLDER}${text.slice(end, sliceEnd(text, end))}`;
  const model = parseSlice(parser, slice, document);
  const leaf = model.$cstNode && CstUtils.findLeafNodeAtOffset(model.$cstNode, start - from);
  const node = leaf?.text === PLACEHOLDER ? leaf.astNode : undefined;
  return { model, node, place: node && placeOfNode(node) };
}

/** Parses a part of a file; names in it can refer to the whole file. */
function parseSlice(parser: LangiumParser, slice: string, document: LangiumDocument): ast.Model {
  const model = parser.parse<ast.Model>(slice).value;
  (model as { $document?: LangiumDocument }).$document = document;
  return model;
}

function placeOfNode(node: AstNode): CursorPlace | undefined {
  // Brackets contain an axis after a figure, and an index in a body.
  if (ast.isNameReference(node)) {
    const isAxis = ast.isAxisArgument(node.$container) && node.$container.axis === undefined && !bodyAround(node);
    return isAxis ? { is: 'axisName', node } : { is: 'expression', node };
  }
  if (ast.isTypeName(node)) {
    return { is: 'typeName', isOfFunction: AstUtils.getContainerOfType(node, ast.isFnDeclaration) !== undefined };
  }
  if (ast.isMember(node) && referredName(node) === PLACEHOLDER) return { is: 'member', node };
  if (ast.isAxis(node)) return { is: 'newAxis', axis: node };
  if (ast.isImportedName(node)) return { is: 'importedName', entry: node.$container };
  if (ast.isArgument(node) && node.name === PLACEHOLDER) return { is: 'argumentName', argument: node };
  if (ast.isAxisArgument(node)) return { is: 'axisName', node };
  if ((ast.isChart(node) || ast.isMeasure(node)) && node.kind === PLACEHOLDER)
    return { is: 'statementKind', statement: node };
  return { is: 'nothing' };
}

/** Keywords that can follow a complete expression, by the first word of the line. */
function wordsAfter({ statement, body, isInExperiment, hasSeeds }: LineBefore): readonly string[] {
  const words: readonly string[] = statement.match(/[A-Za-z_]\w*|\.\.<?|=/g) ?? [];
  const has = (word: string) => words.includes(word, 1);
  const first = words[0] ?? '';
  const inBody = isInExperiment ? undefined : bodyWordsAfter(first, has, body?.category);
  if (inBody) return inBody;
  if (isCollectiveWord(first)) return has('using') ? [] : has('on') ? ['using'] : ['on'];
  if (SETTINGS.some(({ word }) => word === first)) return [];
  switch (first) {
    case 'train':
      return wordsOfTraining(has);
    case 'pretrain':
      if (!has('with')) return ['with'];
      if (!has('on')) return ['on'];
      if (has('until') || has('at')) return [];
      if (has('for')) return has('tokens') ? ['at'] : ['tokens'];
      return has('using') ? ['for', 'until'] : ['for', 'using', 'until'];
    case 'calibrate':
      if (words[1] === 'loss') return has('using') ? [] : has('to') ? ['using'] : ['to'];
      return has('to') ? [] : has('on') ? ['to'] : has('with') ? ['on'] : ['with'];
    case 'expect':
      if (has('where')) return ['and', 'or'];
      if (has('within') || has('significantly')) return ['where'];
      return [...(statement.includes('==') ? ['within'] : hasSeeds ? ['significantly'] : []), 'where', 'and', 'or'];
    case 'search':
      if (!has('..') && !has('..<')) return [];
      return has('log') || has('by') ? [] : has('in') ? ['log'] : ['log', 'by', 'in'];
    case 'minimize':
    case 'maximize':
      if (has('with')) return has('halving') ? [] : ['halving'];
      return has('within') ? (has('runs') ? ['with'] : ['runs']) : ['within'];
    case 'vary':
      if (!has('..') && !has('..<')) return [];
      return has('in') ? ['log'] : has('by') ? [] : ['by', 'in'];
    case 'chart':
    case 'measure':
    case 'import':
      return [];
    default:
      return has('=') ? ['and', 'or', 'mod', 'div', 'xor'] : [];
  }
}

function wordsOfTraining(has: (word: string) => boolean): readonly string[] {
  if (!has('with')) return ['with'];
  const network = has('on') ? (has('using') ? [] : ['using']) : has('across') ? ['on'] : ['across', 'on'];
  if (has('for')) return has('steps') || has('epochs') ? [] : ['steps', 'epochs'];
  if (has('within')) return has('steps') ? [] : ['steps'];
  return has('until') ? ['within', 'and', 'or'] : [...network, 'for', 'until'];
}

/** Whether a token must be followed by an expression, also on the next line. */
function wantsMore(last: string): boolean {
  return /^(?:[-+*/^(,:=<>[.]|\.\.<?|<?->|<=|>=|==|!=|and|or|not|mod|div|xor|if|then|else|from|to|reduce|copy|link|use|chunks|interfaces|require|state|on|using|where|by|in|expect|allreduce|let|vary|seed|chart|measure|fidelity|overlap|repeat|train|pretrain|calibrate|with|across|for|until|within|over)$/.test(
    last,
  );
}

function lastToken(before: string): string {
  return /(?:[A-Za-z_]\w*|\.\.<?|<?->|[<>=!]=|\S)\s*$/.exec(stripComments(before))?.[0].trim() ?? '';
}

export function lineBefore(text: string, offset: number): string {
  return text.slice(text.lastIndexOf('\n', offset - 1) + 1, offset);
}

interface LineBefore {
  readonly statement: string;
  readonly body: BodyPlace | undefined;
  readonly isInExperiment: boolean;
  /** Whether a `repeat` line comes before. */
  readonly hasSeeds: boolean;
}

/** Words that begin a line everywhere, and those that can also be names, which begin one only where it starts. */
const RESERVED = [...LINE_WORDS.filter((word) => word !== 'else'), 'workers', 'interfaces', 'chunks', 'step', 'for'];
const FREE = ['grid', 'while', ...STATEMENTS.filter((word) => !LINE_WORDS.includes(word))];
const STARTS = new RegExp(
  `(?<=^|[\\s{])(?:${RESERVED.join('|')})\\b|(?<=(?:^|[\\n{])[ \\t]*)(?:${FREE.join('|')})\\b`,
  'g',
);

/** The text since the last keyword that begins a statement. */
function statementBefore(text: string, offset: number): LineBefore {
  const before = stripComments(text.slice(sliceStart(text, offset), offset));
  const starts = [...before.matchAll(STARTS)];
  // `for` begins a loop in a body, but gives the number of steps in a `train` line.
  const isWithin = (i: number) => starts[i][0] === 'for' && starts[i - 1]?.[0] === 'train';
  const statement = before.slice(starts.findLast((_, i) => !isWithin(i))?.index ?? 0);
  return {
    statement,
    body: bodyPlaceOf(before),
    isInExperiment: before.startsWith('experiment'),
    hasSeeds: starts.some(([word]) => word === 'repeat'),
  };
}

const DECLARATION_START =
  /^(?:topology|algorithm|workload|problem|optimizer|workers|compressor|aggregator|(?:attack|schedule)(?= +\w+ *[({=])|experiment)\b/gm;

/** Outside of braces they begin a declaration, inside of them a line. */
const LINE_START = /^(?:let|fn)\b/gm;

function sliceStart(text: string, offset: number): number {
  const before = text.slice(0, offset);
  const start = lastMatch(DECLARATION_START, before) ?? 0;
  const line = lastMatch(LINE_START, before) ?? 0;
  return line > start && braceDepth(text.slice(start, line)) === 0 ? line : start;
}

function sliceEnd(text: string, offset: number): number {
  const isInside = braceDepth(text.slice(sliceStart(text, offset), offset)) > 0;
  const ends = (isInside ? [DECLARATION_START] : [DECLARATION_START, LINE_START]).map((start) => {
    const next = new RegExp(start.source, 'm').exec(text.slice(offset + 1));
    return next ? offset + 1 + next.index : text.length;
  });
  return Math.min(...ends);
}

const lastMatch = (form: RegExp, text: string): number | undefined => [...text.matchAll(form)].at(-1)?.index;

function braceDepth(before: string): number {
  let depth = 0;
  for (const character of stripComments(before)) {
    if (character === '{') depth++;
    else if (character === '}') depth = Math.max(0, depth - 1);
  }
  return depth;
}

function stripComments(text: string): string {
  return text.replace(/\/\*[\s\S]*?(?:\*\/|$)|\/\/[^\n]*|"[^"\\\n]*(?:\\.[^"\\\n]*)*"/g, (match) =>
    match[0] === '"' ? '""' : ' ',
  );
}

function isInsideCommentOrText(text: string, offset: number): boolean {
  const before = text.slice(0, offset);
  const line = lineBefore(text, offset);
  const comment = before.lastIndexOf('/*');
  if (comment >= 0 && before.indexOf('*/', comment + 2) < 0) return true;
  const code = line.replace(/"[^"\\]*(?:\\.[^"\\]*)*"/g, '""');
  return code.includes('//') || (code.match(/"/g)?.length ?? 0) % 2 === 1;
}

/** The argument around the cursor, for signature help. */
export function argumentAt(parser: LangiumParser, document: LangiumDocument, offset: number): ast.Argument | undefined {
  const text = document.textDocument.getText();
  if (isInsideCommentOrText(text, offset)) return undefined;
  const from = sliceStart(text, offset);
  const before = text.slice(from, offset);
  const word = /\w*$/.exec(before)?.[0].length ?? 0;
  // The placeholder is only needed where no value is written yet.
  const isEmpty = /[(,:]\s*$/.test(before);
  const slice = `${before}${isEmpty ? PLACEHOLDER : ''}${text.slice(offset, sliceEnd(text, offset))}`;
  const root = parseSlice(parser, slice, document).$cstNode;
  if (!root) return undefined;
  const position = isEmpty ? before.length : Math.max(0, before.length - Math.max(1, word));
  const leaf = CstUtils.findLeafNodeAtOffset(root, position) ?? CstUtils.findLeafNodeBeforeOffset(root, position);
  return leaf && AstUtils.getContainerOfType(leaf.astNode, ast.isArgument);
}
