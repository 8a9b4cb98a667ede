/** Caches the result of elaboration per document and version, for checks, hover, plan and hints. */
import type { LangiumDocument } from 'langium';
import type { Catalog } from '../runtime/api/descriptor.ts';
import { type FileTexts, fileTextsOf } from './data-files.ts';
import type { Model } from './generated/ast.ts';
import { memoryOf } from './incremental/memory.ts';
import type { Context } from './semantics/context.ts';
import { type ElaboratedFile, elaborateFile, type Memory } from './semantics/elaborate-file.ts';
import { finished } from './semantics/estimates/run-steps.ts';
import { importedTrees, sameTrees } from './semantics/names/visible-declarations.ts';

interface Known {
  readonly catalog: Catalog;
  readonly result: ElaboratedFile;
  /** The trees of all files that it depends on. */
  readonly imported: readonly Model[];
  /** The data files of this file and of its imports. */
  readonly texts: readonly (FileTexts | undefined)[];
}

const known = new WeakMap<object, Known>();

/**
 * Needs a linked document. The result is cached by parse result, and computed again if an imported file, a data file or
 * the catalog has changed.
 */
export function elaborated(document: LangiumDocument, catalog: Catalog): ElaboratedFile {
  return finished(elaboration(document, catalog));
}

/**
 * The steps of `elaborated`, for a build that pauses between them. If `postpone` accepts a table, the
 * result is provisional and is not cached.
 */
export function* elaboration(
  document: LangiumDocument,
  catalog: Catalog,
  postpone?: Context['postpone'],
): Generator<void, ElaboratedFile, void> {
  const key = document.parseResult;
  const model = document.parseResult.value as Model;
  const imported = importedTrees(model);
  const texts = [document, ...imported.map((tree) => tree.$document)].map((one) => one && fileTextsOf(one));
  const found = known.get(key);
  const isCurrent = found?.catalog === catalog && sameTrees(found.imported, imported);
  if (isCurrent && texts.every((one, i) => one === found.texts[i])) return found.result;
  let isProvisional = false;
  const memory = memoryOf(model, texts);
  const remember: Memory['remember'] = (declaration, part) => {
    if (!isProvisional) memory.remember(declaration, part);
  };
  const offer: typeof postpone = (table) => {
    const isPostponed = postpone?.(table) ?? false;
    isProvisional ||= isPostponed;
    return isPostponed;
  };
  const result = yield* elaborateFile(model, catalog, { ...memory, remember }, { postpone: offer });
  if (!isProvisional) known.set(key, { catalog, result, imported, texts });
  return result;
}
