/**
 * The declarations that a file can use: its own, then imported ones. Missing files contribute none; elaboration reports
 * them.
 */

import { type AstNode, AstUtils } from 'langium';
import * as ast from '../../generated/ast.ts';
import { isTupleLine } from '../../syntax/unpacking.ts';

/** Works for any node of a tree. A tree that was parsed for completion sees the declarations of its file. */
export function visibleDeclarations(node: AstNode): readonly ast.Declaration[] {
  const model = wholeModel(node);
  return model ? [...ownDeclarations(model).filter((one) => !isTupleLine(one)), ...importedDeclarations(model)] : [];
}

const reusedByModel = new WeakMap<ast.Model, readonly ast.Importable[]>();

/** Lets the tree of an excerpt of a file see declarations of the file's own tree. Call it before any name is linked. */
export function reuseDeclarations(excerpt: ast.Model, declarations: readonly ast.Importable[]): void {
  reusedByModel.set(excerpt, declarations);
}

/** The declarations of a file without the imported ones. */
export function ownDeclarations(model: ast.Model): readonly ast.Declaration[] {
  const reused = reusedByModel.get(model);
  return reused ? [...reused, ...model.declarations] : model.declarations;
}

/** The word for a declaration in messages; usually its keyword. */
export function wordFor(declaration: ast.Declaration): string {
  if (ast.isKindDeclaration(declaration)) return declaration.category;
  if (ast.isExperiment(declaration)) return 'experiment';
  return ast.isFnDeclaration(declaration) ? 'function' : 'constant';
}

export function wholeModel(node: AstNode): ast.Model | undefined {
  const root = AstUtils.findRootNode(node);
  const model = ast.isModel(root) ? root : undefined;
  const whole = model?.$document?.parseResult.value;
  return ast.isModel(whole) ? whole : model;
}

export function importedDeclarations(model: ast.Model): ast.Importable[] {
  return model.imports.flatMap((entry) => {
    const names = entry.names.map(({ target }) => target?.$refText);
    return exportsOf(entry).filter(({ name }) => names.length === 0 || names.includes(name));
  });
}

/** The models of all files that this one imports, directly or indirectly; cyclic imports are followed once. */
export function importedTrees(model: ast.Model, seen: Set<ast.Model> = new Set([model])): ast.Model[] {
  return model.imports.flatMap((entry) => {
    const tree = entry.file?.ref;
    if (!tree || seen.has(tree)) return [];
    seen.add(tree);
    return [tree, ...importedTrees(tree, seen)];
  });
}

/** What a file exports: its declarations except experiments, and not those that it imports. */
export function exportsOf(entry: ast.Import): ast.Importable[] {
  return entry.file?.ref?.declarations.filter(ast.isImportable).filter((one) => !isTupleLine(one)) ?? [];
}
