/**
 * Folding of brackets over several lines, comments, and imports. Based on tokens, so that it works in unfinished text.
 * The line with the closing bracket stays visible.
 */
import type { LangiumDocument, LeafCstNode } from 'langium';
import type { FoldingRangeProvider } from 'langium/lsp';
import { type FoldingRange, FoldingRangeKind } from 'vscode-languageserver';
import type { Model } from '../../generated/ast.ts';
import { leavesOf } from '../../syntax/walk-tree.ts';

type LineOf = (offset: number) => number;

export class SynclineFoldingRangeProvider implements FoldingRangeProvider {
  getFoldingRanges(document: LangiumDocument): FoldingRange[] {
    const root = document.parseResult.value as Model;
    const leaves = leavesOf(root.$cstNode);
    const lineOf: LineOf = (offset) => document.textDocument.positionAt(offset).line;
    const imports = root.imports.flatMap(({ $cstNode }) => ($cstNode ? [$cstNode.range] : []));
    const importLines = imports.map(({ start, end }) => ({ first: start.line, last: end.line }));
    return [
      ...bracketFolds(leaves, lineOf),
      ...linesFolds(ownComments(leaves, lineOf), FoldingRangeKind.Comment),
      ...linesFolds(importLines, FoldingRangeKind.Imports),
    ];
  }
}

const OPENING: ReadonlySet<string> = new Set('{([');
const CLOSING: ReadonlySet<string> = new Set('})]');

/** One fold per line: the outermost of the brackets that open on it. */
function bracketFolds(leaves: readonly LeafCstNode[], lineOf: LineOf): FoldingRange[] {
  const folds = new Map<number, FoldingRange>();
  const open: number[] = [];
  for (const { tokenType, offset } of leaves) {
    if (OPENING.has(tokenType.name)) open.push(lineOf(offset));
    const startLine = CLOSING.has(tokenType.name) ? open.pop() : undefined;
    if (startLine === undefined) continue;
    const endLine = lineOf(offset) - 1;
    if (endLine > startLine) folds.set(startLine, { startLine, endLine });
  }
  return [...folds.values()];
}

interface Lines {
  readonly first: number;
  readonly last: number;
  /** `true` for a block comment, which is not joined with its neighbours. */
  readonly isAlone?: boolean;
}

/** Comments that begin their line. */
function ownComments(leaves: readonly LeafCstNode[], lineOf: LineOf): Lines[] {
  const comments: Lines[] = [];
  leaves.forEach((leaf, index) => {
    if (!leaf.hidden) return;
    const first = lineOf(leaf.offset);
    const isOwn = index === 0 || lineOf(leaves[index - 1].end) < first;
    if (isOwn) comments.push({ first, last: lineOf(leaf.end), isAlone: !leaf.text.startsWith('//') });
  });
  return comments;
}

/** Joins consecutive lines into one fold. */
function linesFolds(all: readonly Lines[], kind: FoldingRangeKind): FoldingRange[] {
  const runs: Lines[] = [];
  for (const lines of all) {
    const run = runs.at(-1);
    const joins = run && !run.isAlone && !lines.isAlone && lines.first === run.last + 1;
    if (joins) runs[runs.length - 1] = { first: run.first, last: lines.last };
    else runs.push(lines);
  }
  return runs
    .filter(({ first, last }) => last > first)
    .map(({ first, last }) => ({ startLine: first, endLine: last, kind }));
}
