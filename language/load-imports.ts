/** Loads imported files that are not open or not in the workspace, then builds their importers again. */
import { DocumentState, type LangiumSharedCoreServices, type URI, UriUtils } from 'langium';
import { importedUri } from './semantics/names/imported-uri.ts';
import { isSynclineFile } from './syncline-files.ts';
import { importsOf } from './with-imports.ts';

export function loadImportsAfterBuild(shared: LangiumSharedCoreServices): void {
  const { DocumentBuilder, LangiumDocuments, FileSystemProvider, WorkspaceLock } = shared.workspace;
  /** Also from builds that were cancelled before their end. */
  const validated = new Set<string>();
  DocumentBuilder.onDocumentPhase(DocumentState.Validated, ({ uri }) => void validated.add(uri.toString()));
  DocumentBuilder.onBuildPhase(DocumentState.Validated, async () => {
    const built = LangiumDocuments.all.filter(({ uri }) => validated.has(uri.toString())).toArray();
    validated.clear();
    const missing = built
      .flatMap(importsOf)
      .flatMap((entry) => importedUri(entry, entry.file?.$refText) ?? [])
      .filter((uri) => isSynclineFile(uri.path) && !LangiumDocuments.hasDocument(uri))
      .filter((uri, index, all) => all.findIndex((other) => UriUtils.equals(other, uri)) === index);
    const found: URI[] = [];
    for (const uri of missing) if (await FileSystemProvider.exists(uri)) found.push(uri);
    // After the current build, which holds a lock.
    if (found.length > 0) void WorkspaceLock.write((token) => DocumentBuilder.update(found, [], token));
  });
}
