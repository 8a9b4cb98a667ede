/** Follows the imports of a document by their paths, which works before it is linked. */
import type { LangiumDocument, LangiumDocuments } from 'langium';
import { isModel, type Model } from './generated/ast.ts';
import { importedUri } from './semantics/names/imported-uri.ts';

/** Until a new document is parsed, Langium gives it a placeholder instead of a model. */
export const importsOf = ({ parseResult: { value } }: LangiumDocument): Model['imports'] =>
  isModel(value) ? value.imports : [];

/** The document, followed by all that it imports, directly or not. */
export function withImports(main: LangiumDocument, documents: LangiumDocuments): readonly LangiumDocument[] {
  const found = new Set([main]);
  for (const document of found) {
    for (const entry of importsOf(document)) {
      const uri = importedUri(entry, entry.file?.$refText);
      const imported = uri && documents.getDocument(uri);
      if (imported) found.add(imported);
    }
  }
  return [...found];
}
