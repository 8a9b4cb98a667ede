/**
 * Completion of the paths of imports and data files: the entries of the typed folder. Before a folder is typed, an import
 * is also offered all files of the workspace.
 */
import { type LangiumDocument, UriUtils } from 'langium';
import type { LangiumSharedServices } from 'langium/lsp';
import { type CompletionItem, CompletionItemKind, type Range } from 'vscode-languageserver';
import type { Catalog, Param } from '../../../runtime/api/descriptor.ts';
import { expectationAt } from '../../semantics/expectation.ts';
import { uriBeside } from '../../semantics/names/imported-uri.ts';
import type { Span } from '../../semantics/span.ts';
import { isSynclineFile } from '../../syncline-files.ts';
import { relativePath } from '../rename/file-renames.ts';
import type { CursorPlace } from './probe.ts';

/** The typed part of a path, and the range between the quotes. */
export interface TypedPath {
  readonly typed: string;
  readonly range: Range;
}

/** `undefined` if the cursor is not in an import path. */
export function importPathAt({ textDocument }: LangiumDocument, offset: number): TypedPath | undefined {
  const text = textDocument.getText();
  const start = text.lastIndexOf('\n', offset - 1) + 1;
  const before = /^(?:\s*import|[^"/]*\}\s*from)\s*"([^"\\]*)$/.exec(text.slice(start, offset));
  if (!before) return undefined;
  const [, typed] = before;
  const rest = /^[^"\r\n]*/.exec(text.slice(offset))?.[0] ?? '';
  const range = {
    start: textDocument.positionAt(offset - typed.length),
    end: textDocument.positionAt(offset + rest.length),
  };
  return { typed, range };
}

export async function importPaths(
  document: LangiumDocument,
  { typed, range }: TypedPath,
  { workspace }: LangiumSharedServices,
): Promise<CompletionItem[]> {
  const folder = folderOf(typed);
  const beside = (await inFolder(document, folder, workspace)).filter((path) => isFolder(path) || isSynclineFile(path));
  const isAnywhere = folder === '' || folder === './';
  const known = workspace.LangiumDocuments.all
    .filter(({ uri }) => isAnywhere && uri.scheme === document.uri.scheme && !UriUtils.equals(uri, document.uri))
    .map(({ uri }) => relativePath(document.uri, uri))
    .toArray();
  const paths = [...new Set([...beside, ...known])];
  return paths.map((path) => itemOf(path, range));
}

export function fileParamAt(place: CursorPlace, catalog: Catalog): Param | undefined {
  const param = place.is === 'expression' ? expectationAt(place.node, catalog)?.param : undefined;
  return param?.kind === 'file' ? param : undefined;
}

/** `quoted` includes the quotes. It ends at the cursor if the closing one is missing. */
export function pathInQuotes({ textDocument }: LangiumDocument, quoted: Span, offset: number): TypedPath {
  const start = quoted.start + 1;
  const end = Math.max(offset, quoted.end - 1);
  const range = { start: textDocument.positionAt(start), end: textDocument.positionAt(end) };
  return { typed: textDocument.getText().slice(start, offset), range };
}

/** Formats are recognized by their content, so the extensions in the parameter's suggestions only order the files. */
export async function dataPaths(
  document: LangiumDocument,
  { typed, range }: TypedPath,
  { suggestions = [] }: Param,
  { workspace }: LangiumSharedServices,
): Promise<CompletionItem[]> {
  const extensions = suggestions.flatMap((text) => /\.\w+(?="$)/.exec(text)?.[0] ?? []);
  const isUsual = (path: string): boolean => extensions.some((extension) => path.toLowerCase().endsWith(extension));
  const paths = await inFolder(document, folderOf(typed), workspace);
  return paths.filter((path) => !isSynclineFile(path)).map((path) => itemOf(path, range, isUsual(path)));
}

const folderOf = (path: string): string => path.slice(0, path.lastIndexOf('/') + 1);

const isFolder = (path: string): boolean => path.endsWith('/');

/** Unreadable folders count as empty. */
async function inFolder(
  document: LangiumDocument,
  folder: string,
  { FileSystemProvider }: LangiumSharedServices['workspace'],
): Promise<string[]> {
  const uri = uriBeside(document.uri, folder === '' ? '.' : folder);
  const nodes = await FileSystemProvider.readDirectory(uri).catch(() => []);
  return nodes
    .filter(({ uri: file }) => !UriUtils.equals(file, document.uri))
    .flatMap(({ isDirectory, uri: file }) => {
      const name = UriUtils.basename(file);
      if (name.startsWith('.') || name === 'node_modules') return [];
      const path = `${folder === '' ? './' : folder}${name}`;
      return [isDirectory ? `${path}/` : path];
    });
}

function itemOf(path: string, range: Range, isUsual = true): CompletionItem {
  // Usual files, folders and other files, each by distance.
  const group = isFolder(path) ? 1 : isUsual ? 0 : 2;
  const depth = path.split('/').length + (path.startsWith('../') ? 10 : 0);
  return {
    label: path,
    kind: isFolder(path) ? CompletionItemKind.Folder : CompletionItemKind.File,
    sortText: `${group}${String(depth).padStart(2, '0')}${path}`,
    textEdit: { range, newText: path },
    ...(isFolder(path) && { command: { title: 'Next', command: 'editor.action.triggerSuggest' } }),
  };
}
