/** What the known files import from each other. Only the diagnostics of unused declarations depend on it. */
import { DocumentState, type LangiumDocument, type LangiumSharedCoreServices } from 'langium';
import { realAddress } from './same-file.ts';
import { importedUri } from './semantics/names/imported-uri.ts';
import { importsOf } from './with-imports.ts';

type Workspace = LangiumSharedCoreServices['workspace'];

const ALL_NAMES = '*';

/** By the real address of the imported file. */
function importedNames({ LangiumDocuments, FileSystemProvider }: Workspace): ReadonlyMap<string, ReadonlySet<string>> {
  const byAddress = new Map<string, Set<string>>();
  for (const entry of LangiumDocuments.all.flatMap(importsOf)) {
    const uri = importedUri(entry, entry.file?.$refText);
    if (!uri) continue;
    const address = realAddress(FileSystemProvider, uri);
    const names = byAddress.get(address) ?? new Set();
    byAddress.set(address, names);
    if (entry.names.length === 0) names.add(ALL_NAMES);
    for (const { target } of entry.names) names.add(target?.$refText);
  }
  return byAddress;
}

/** The returned function tells whether a known file imports a name from the document. */
export function createImportTest({ uri }: LangiumDocument, workspace: Workspace): (name: string) => boolean {
  const names = importedNames(workspace).get(realAddress(workspace.FileSystemProvider, uri));
  return (name) => names !== undefined && (names.has(ALL_NAMES) || names.has(name));
}

/** After a build, calls `listener` with each document from which other names are imported than before. */
export function onChangedImporters(workspace: Workspace, listener: (document: LangiumDocument) => void): void {
  let before: ReturnType<typeof importedNames> = new Map();
  workspace.DocumentBuilder.onBuildPhase(DocumentState.Validated, () => {
    const now = importedNames(workspace);
    const hasChanged = (address: string): boolean =>
      String([...(before.get(address) ?? [])]) !== String([...(now.get(address) ?? [])]);
    const changed = new Set([...before.keys(), ...now.keys()].filter(hasChanged));
    before = now;
    if (changed.size === 0) return;
    for (const document of workspace.LangiumDocuments.all) {
      if (changed.has(realAddress(workspace.FileSystemProvider, document.uri))) listener(document);
    }
  });
}
