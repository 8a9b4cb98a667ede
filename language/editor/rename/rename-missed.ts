/** Finds a use that a rename may miss, because a syntax error keeps the parser from reading it. */
import { type AstNode, AstUtils, type LangiumDocument, type Lexer } from 'langium';
import * as ast from '../../generated/ast.ts';
import { importedTrees } from '../../semantics/names/visible-declarations.ts';
import { type Section, sectionsOf } from '../../syntax/sections.ts';
import type { Changes } from './rename-extent.ts';

interface Rename {
  readonly target: AstNode;
  readonly oldName: string;
  readonly changes: Changes;
}

/** The first word that keeps the old name in a declaration with a syntax error. Lines count from 1. */
export function missedUse(
  { target, oldName, changes }: Rename,
  documents: Iterable<LangiumDocument>,
  lexer: Lexer,
): { readonly document: LangiumDocument; readonly line: number } | undefined {
  for (const document of documents) {
    const { textDocument, uri } = document;
    const edited = new Set(changes[uri.toString()]?.map(({ range }) => textDocument.offsetAt(range.start)));
    for (const { start, end } of brokenSectionsThatSee(target, document)) {
      const { tokens } = lexer.tokenize(textDocument.getText().slice(start, end));
      // `lr:` names a parameter or an axis, and no other declaration.
      const mayBeUse = (index: number): boolean =>
        tokens[index + 1]?.image !== ':' || ast.isParameter(target) || ast.isAxis(target);
      const missed = tokens.find(
        ({ image, startOffset }, index) => image === oldName && !edited.has(start + startOffset) && mayBeUse(index),
      );
      if (missed) return { document, line: textDocument.positionAt(start + missed.startOffset).line + 1 };
    }
  }
  return undefined;
}

function brokenSectionsThatSee(target: AstNode, { parseResult, textDocument }: LangiumDocument): readonly Section[] {
  if (parseResult.parserErrors.length + parseResult.lexerErrors.length === 0) return [];
  const model = parseResult.value as ast.Model;
  const home = AstUtils.findRootNode(target) as ast.Model;
  const broken = sectionsOf(parseResult, textDocument.getText()).filter(({ hasError }) => hasError);
  if (isVisibleOutside(target)) return model === home || importedTrees(model).includes(home) ? broken : [];
  const offset = target.$cstNode?.offset ?? 0;
  return broken.filter(({ start, end }) => model === home && start <= offset && offset < end);
}

/** Whether other declarations can name it. */
const isVisibleOutside = (target: AstNode): boolean =>
  ast.isModel(target.$container) || ast.isParameter(target) || ast.isBodyMeasure(target) || ast.isPart(target);
