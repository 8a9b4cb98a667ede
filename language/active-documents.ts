/**
 * The documents for which an editor may start Python: those that are open, those whose plan it has requested, and their
 * imports. All other files of a workspace are checked without their PyTorch models, so opening a folder runs no code.
 */
import { type FileSystemProvider, type LangiumSharedCoreServices, URI, UriUtils } from 'langium';
import type { LangiumSharedServices } from 'langium/lsp';
import { withImports } from './with-imports.ts';

type Services = Pick<LangiumSharedCoreServices, 'workspace'>;

interface Editor {
  readonly workspace: LangiumSharedServices['workspace'];
  readonly requested: Set<string>;
}

/** By file system, which the services that try fixes and renames share with their editor. */
const editors = new WeakMap<FileSystemProvider, Editor>();

/** Without this call, all documents are active, as on the command line. */
export function trackActiveDocuments({ workspace }: LangiumSharedServices): void {
  const requested = new Set<string>();
  editors.set(workspace.FileSystemProvider, { workspace, requested });
  workspace.TextDocuments.onDidClose(({ document }) => requested.delete(String(URI.parse(document.uri))));
}

export function isActive(services: Services, uri: URI): boolean {
  const editor = editors.get(services.workspace.FileSystemProvider);
  if (!editor) return true;
  const { LangiumDocuments, TextDocuments } = editor.workspace;
  return [...TextDocuments.keys(), ...editor.requested]
    .flatMap((address) => LangiumDocuments.getDocument(URI.parse(address)) ?? [])
    .flatMap((document) => withImports(document, LangiumDocuments))
    .some((document) => UriUtils.equals(document.uri, uri));
}

/** Makes a document active although it is not open, and builds it again with its models. */
export async function activate(services: Services, uri: URI): Promise<void> {
  const { DocumentBuilder, FileSystemProvider, LangiumDocuments, WorkspaceLock } = services.workspace;
  if (!LangiumDocuments.hasDocument(uri) || isActive(services, uri)) return;
  editors.get(FileSystemProvider)?.requested.add(String(uri));
  await WorkspaceLock.write((token) => DocumentBuilder.update([uri], [], token));
}
