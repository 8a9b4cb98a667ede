/**
 * Sorts imports by path, joins those of one file, and removes unused names. Comments above and after an import or a
 * name move with it; those of a removed one are kept with the next import. All imports move to the place of the first.
 */
import { AstUtils, CstUtils, type LangiumDocument } from 'langium';
import { Range, TextEdit } from 'vscode-languageserver';
import * as ast from '../../generated/ast.ts';
import { exportsOf } from '../../semantics/names/visible-declarations.ts';
import { commentedStart } from '../../syntax/commented-start.ts';
import { eolOf } from './code-actions-edits.ts';

interface ImportedName {
  readonly name: string;
  /** Comments on the lines above it. */
  readonly comments: readonly string[];
  /** Comments behind it on its line. */
  readonly tail: string;
}

/** An import to be printed. */
interface Line {
  readonly path: string;
  /** Empty if the whole file is imported. */
  readonly names: readonly ImportedName[];
  readonly comments: readonly string[];
  /** A comment after the import on its line. */
  readonly tail: string;
}

/** No edits if nothing changes, or if the file has syntax errors, because usages are unknown then. */
export function organizeImports(document: LangiumDocument): TextEdit[] {
  const { parseResult, textDocument } = document;
  const { imports } = parseResult.value as ast.Model;
  const isRead = parseResult.lexerErrors.length === 0 && parseResult.parserErrors.length === 0;
  if (!isRead || imports.length === 0) return [];
  const used = usedDeclarations(document);
  const lines = imports.map((entry) => lineOf(entry, used, document));
  const text = textDocument.getText();
  const spans = imports.map((entry) => importSpan(entry, text));
  const eol = eolOf(text);
  const organized = joined(lines).flatMap(printed).join(eol);
  const [first, ...others] = blocksOf(spans, text);
  const before = text.slice(first.start, first.end);
  if (others.length === 0 && before === organized) return [];
  const edit = ({ start, end }: Span, newText: string) =>
    TextEdit.replace(Range.create(textDocument.positionAt(start), textDocument.positionAt(end)), newText);
  // If no import is left, its line is removed too.
  const whole = organized === '' ? { start: first.start, end: lineEnd(text, first.end) } : first;
  const removed = others.map(({ start, end }) => edit({ start, end: lineEnd(text, end) }, ''));
  return [edit(whole, organized), ...removed];
}

/** The declarations that names outside of the imports refer to. */
function usedDeclarations({ references }: LangiumDocument): ReadonlySet<unknown> {
  return new Set(
    references.flatMap((reference) => {
      const node = reference.$refNode?.astNode;
      const isImport = node && AstUtils.getContainerOfType(node, ast.isImport);
      return 'ref' in reference && !isImport ? [reference.ref] : [];
    }),
  );
}

interface Kept extends Line {
  /** `false` if nothing of it is used; its comments move to the next import. */
  readonly isKept: boolean;
}

function lineOf(entry: ast.Import, used: ReadonlySet<unknown>, document: LangiumDocument): Kept {
  const text = document.textDocument.getText();
  const { start, end } = importSpan(entry, text);
  const { offset = start, end: codeEnd = end } = entry.$cstNode ?? {};
  const above = text.slice(start, offset).trimEnd();
  const comments = above === '' ? [] : above.split(/\r?\n/);
  const offered = exportsOf(entry);
  // The names of a missing file are kept.
  const isKnown = entry.file?.ref !== undefined;
  const isUsed = (name: string) =>
    !isKnown || !offered.some((one) => one.name === name) || offered.some((one) => one.name === name && used.has(one));
  const { names, others } = namesWithComments(entry);
  const kept = names.filter(({ name }) => isUsed(name));
  const isKept = names.length > 0 ? kept.length > 0 : !isKnown || offered.some((one) => used.has(one));
  const dropped = names.filter((name) => !kept.includes(name)).flatMap(commentsOf);
  const tail = text.slice(codeEnd, end).trim();
  return { path: entry.file.$refText, names: kept, comments: [...comments, ...dropped, ...others], tail, isKept };
}

const commentsOf = ({ comments, tail }: ImportedName): readonly string[] => [...comments, ...(tail ? [tail] : [])];

/** The names in braces. `others` are comments that belong to none of them. */
function namesWithComments(entry: ast.Import): { readonly names: readonly ImportedName[]; readonly others: string[] } {
  const names: { name: string; comments: string[]; tail: string; line: number }[] = [];
  const places = entry.names.map(({ target }) => ({ name: target.$refText, node: target.$refNode }));
  let waiting: string[] = [];
  const leaves = entry.$cstNode ? CstUtils.flattenCst(entry.$cstNode).toArray() : [];
  leaves.forEach((leaf, i) => {
    const place = places.find(({ node }) => node?.offset === leaf.offset);
    const last = names.at(-1);
    if (place) {
      names.push({ name: place.name, comments: waiting, tail: '', line: leaf.range.end.line });
      waiting = [];
    } else if (leaf.hidden && leaf.text.startsWith('/')) {
      // In `a, /* of b */ b` it is about the next name.
      const isBeforeName = leaves[i - 1]?.text === ',' && leaves[i + 1]?.range.start.line === leaf.range.end.line;
      const isBehind = waiting.length === 0 && last?.line === leaf.range.start.line && !isBeforeName;
      if (isBehind) last.tail = [last.tail, leaf.text].filter(Boolean).join(' ');
      else waiting.push(leaf.text);
    }
  });
  return { names, others: waiting };
}

function joined(lines: readonly Kept[]): Line[] {
  const byPath = new Map<string, Line>();
  let homeless: string[] = [];
  for (const line of lines) {
    const comments = [...homeless, ...line.comments];
    if (!line.isKept) {
      homeless = [...comments, ...(line.tail ? [line.tail] : [])];
      continue;
    }
    homeless = [];
    const before = byPath.get(line.path);
    byPath.set(line.path, before ? join(before, { ...line, comments }) : { ...line, comments });
  }
  const sorted = [...byPath.values()].sort((a, b) => compare(a.path, b.path));
  const last = sorted.pop();
  if (!last) return homeless.length > 0 ? [{ path: '', names: [], comments: homeless, tail: '' }] : [];
  return [...sorted, { ...last, comments: [...last.comments, ...homeless] }];
}

/** Importing the whole file includes any names. */
function join(a: Line, b: Line): Line {
  const isWhole = a.names.length === 0 || b.names.length === 0;
  const comments = [...a.comments, ...b.comments, ...(a.tail && b.tail ? [b.tail] : [])];
  const names = [...a.names, ...b.names];
  if (!isWhole) return { path: a.path, names, comments, tail: a.tail || b.tail };
  return { path: a.path, names: [], comments: [...comments, ...names.flatMap(commentsOf)], tail: a.tail || b.tail };
}

function printed({ path, names, comments, tail }: Line): string[] {
  if (path === '') return [...comments];
  const end = `"${path}"${tail ? ` ${tail}` : ''}`;
  const byName = new Map<string, ImportedName>();
  for (const name of names) byName.set(name.name, joinedNames(byName.get(name.name), name));
  const sorted = [...byName.values()].sort((a, b) => compare(a.name, b.name));
  if (sorted.length === 0) return [...comments, `import ${end}`];
  if (sorted.every((name) => commentsOf(name).length === 0)) {
    return [...comments, `import { ${sorted.map(({ name }) => name).join(', ')} } from ${end}`];
  }
  const lines = sorted.flatMap((one, i) => {
    const code = `${one.name}${i < sorted.length - 1 ? ',' : ''}`;
    return [...one.comments, one.tail ? `${code} ${one.tail}` : code].map((line) => `  ${line}`);
  });
  return [...comments, 'import {', ...lines, `} from ${end}`];
}

const joinedNames = (before: ImportedName | undefined, name: ImportedName): ImportedName =>
  before ? { ...name, comments: [...commentsOf(before), ...name.comments] } : name;

/** Files of the same folder before those of parent folders: `./a`, `./b`, `../a`. */
function compare(a: string, b: string): number {
  const ups = (path: string) => path.split('../').length;
  return ups(a) - ups(b) || a.localeCompare(b, 'en', { sensitivity: 'base' }) || (a < b ? -1 : 1);
}

interface Span {
  readonly start: number;
  readonly end: number;
}

/** From the comments above an import to the end of a comment after it. */
function importSpan(entry: ast.Import, text: string): Span {
  const end = entry.$cstNode?.end ?? 0;
  const tail = /^[ \t]*\/\/[^\r\n]*/.exec(text.slice(end))?.[0].length ?? 0;
  return { start: commentedStart(entry), end: end + tail };
}

/** Joins imports with only white space between them. */
function blocksOf(spans: readonly Span[], text: string): Span[] {
  const blocks: Span[] = [];
  for (const span of spans) {
    const last = blocks.at(-1);
    if (last && text.slice(last.end, span.start).trim() === '')
      blocks[blocks.length - 1] = { start: last.start, end: span.end };
    else blocks.push(span);
  }
  return blocks;
}

const lineEnd = (text: string, offset: number): number =>
  offset + (/^[ \t]*\r?\n/.exec(text.slice(offset))?.[0].length ?? 0);
