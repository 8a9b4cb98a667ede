/** Quick fixes for `// allow CODE` comments: add one for a warning, remove one that has no effect. */
import type { LangiumDocument } from 'langium';
import { type Diagnostic, Range, TextEdit } from 'vscode-languageserver';
import { insertLineAbove, lineText, type QuickFix } from './code-actions-edits.ts';

const WARNING = 2;

export function suppressionFixes(diagnostic: Diagnostic, document: LangiumDocument): QuickFix[] {
  const code = String(diagnostic.code);
  if (code === 'allow/unneeded') return [removeAllowance(diagnostic.range, document)];
  // Issues about these comments cannot be allowed.
  if (diagnostic.severity !== WARNING || code.startsWith('allow/')) return [];
  return [allowance(code, diagnostic.range.start.line, document)];
}

/** Adds the code to an existing comment of the line, or a new comment. */
function allowance(code: string, line: number, document: LangiumDocument): QuickFix {
  const title = `Allow \`${code}\` here`;
  const { textDocument } = document;
  const above = line > 0 ? lineText(line - 1, textDocument) : '';
  const list = /^\s*\/\/\s*allow\s+[\w-]+\/[\w-]+(?:\s*,\s*[\w-]+\/[\w-]+)*/.exec(above)?.[0];
  if (list === undefined) return { title, edits: insertLineAbove(line, `// allow ${code}`, document) };
  return { title, edits: [TextEdit.insert({ line: line - 1, character: list.length }, `, ${code}`)] };
}

/**
 * Removes the code with its comma, the whole comment if it has no other code, and the line if nothing else is on it.
 */
function removeAllowance(range: Range, { textDocument }: LangiumDocument): QuickFix {
  const { line } = range.start;
  const text = lineText(line, textDocument).replace(/\r?\n$/, '');
  const code = text.slice(range.start.character, range.end.character);
  const title = `Remove \`${code}\``;
  const remove = (start: number, end: number): QuickFix => ({
    title,
    edits: [TextEdit.del(Range.create(line, start, line, end))],
  });
  const before = /,\s*$/.exec(text.slice(0, range.start.character))?.[0].length ?? 0;
  if (before > 0) return remove(range.start.character - before, range.end.character);
  const after = /^\s*,\s*/.exec(text.slice(range.end.character))?.[0].length ?? 0;
  if (after > 0) return remove(range.start.character, range.end.character + after);
  const comment = text.lastIndexOf('//', range.start.character);
  if (text.slice(0, comment).trim() !== '') return remove(text.slice(0, comment).trimEnd().length, text.length);
  return { title, edits: [TextEdit.del(Range.create(line, 0, line + 1, 0))] };
}
