/**
 * The declarations that a rename can affect: those that it edits or that contain the new name, and all that use them.
 * As in `incremental/dependencies.ts`, every word of a text counts as a name.
 */

import type { AstNode, LangiumDocument } from 'langium';
import { GrammarUtils } from 'langium';
import type { TextEdit } from 'vscode-languageserver';
import * as ast from '../../generated/ast.ts';
import { wordsOf } from '../../incremental/dependencies.ts';
import { declarationsByName } from '../../semantics/names/declaration-index.ts';
import { tupleLineOf } from '../../syntax/unpacking.ts';

export type Changes = Readonly<Record<string, readonly TextEdit[]>>;

export interface RenameExtent {
  /** The affected declarations, and all that they or an import need. */
  readonly declarations: ReadonlySet<AstNode>;
  /** Whether a top-level declaration gets a name that occurs nowhere yet. */
  readonly isFreshName: boolean;
}

/** `documents` must include all that they import. */
export function extentOfRename(documents: readonly LangiumDocument[], changes: Changes, newName: string): RenameExtent {
  const uses = new Map<AstNode, readonly AstNode[]>();
  const users = new Map<AstNode, AstNode[]>();
  const [touched, needed]: AstNode[][] = [[], []];
  let [isTopLevel, isTaken] = [false, false];
  for (const { uri, parseResult, textDocument } of documents) {
    const model = parseResult.value as ast.Model;
    const byName = declarationsByName(model);
    const edited = (changes[uri.toString()] ?? []).map(({ range }) => textDocument.offsetAt(range.start));
    const isBroken = parseResult.parserErrors.length + parseResult.lexerErrors.length > 0;
    for (const piece of [...model.imports, ...model.declarations]) {
      const words = wordsOf(piece);
      const used = words.flatMap((word) => byName.get(word) ?? []);
      const line = tupleLineOf(piece);
      if (line) used.push(line);
      uses.set(piece, used);
      for (const one of used) users.get(one)?.push(piece) ?? users.set(one, [piece]);
      const { offset = 0, end = 0 } = piece.$cstNode ?? {};
      const isEdited = edited.some((at) => offset <= at && at < end);
      const hasNewName = words.includes(newName);
      if (isEdited || hasNewName || isBroken) touched.push(piece);
      if (ast.isImport(piece)) needed.push(piece);
      isTaken ||= hasNewName || isBroken;
      isTopLevel ||=
        isEdited && edited.includes(GrammarUtils.findNodeForProperty(piece.$cstNode, 'name')?.offset ?? -1);
    }
  }
  const declarations = reachable([...reachable(touched, users), ...needed], uses);
  return { declarations, isFreshName: isTopLevel && !isTaken };
}

function reachable(first: readonly AstNode[], next: ReadonlyMap<AstNode, readonly AstNode[]>): Set<AstNode> {
  const found = new Set(first);
  for (const piece of found) for (const one of next.get(piece) ?? []) found.add(one);
  return found;
}

/** Edits that remove the other declarations of a document. All lines keep their numbers. */
export function removalsOutside({ declarations }: RenameExtent, { parseResult }: LangiumDocument): TextEdit[] {
  return (parseResult.value as ast.Model).declarations.flatMap((piece) => {
    const range = piece.$cstNode?.range;
    return range && !declarations.has(piece) && !tupleLineOf(piece)
      ? [{ range, newText: '\n'.repeat(range.end.line - range.start.line) }]
      : [];
  });
}
