/** Loads imported files that are not open or not in the workspace, then builds their importers again. */
import { DocumentState, type LangiumDocument, type LangiumSharedCoreServices, type URI, UriUtils } from 'langium';
import type { Model } from './generated/ast.ts';
import { importedUri } from './semantics/names/imported-uri.ts';
import { isSynclineFile } from './syncline-files.ts';

export function loadImportsAfterBuild(shared: LangiumSharedCoreServices): void {
  const { DocumentBuilder, LangiumDocuments, FileSystemProvider, WorkspaceLock } = shared.workspace;
  DocumentBuilder.onBuildPhase(DocumentState.Validated, async (built) => {
    const missing = built
      .flatMap((document: LangiumDocument) => {
        const { imports } = document.parseResult.value as Model;
        return imports.flatMap((entry) => importedUri(entry, entry.file?.$refText) ?? []);
      })
      .filter((uri) => isSynclineFile(uri.path) && !LangiumDocuments.hasDocument(uri))
      .filter((uri, index, all) => all.findIndex((other) => UriUtils.equals(other, uri)) === index);
    const found: URI[] = [];
    for (const uri of missing) if (await FileSystemProvider.exists(uri)) found.push(uri);
    // After the current build, which holds a lock.
    if (found.length > 0) void WorkspaceLock.write((token) => DocumentBuilder.update(found, [], token));
  });
}
