/** Updates the paths of imports and data files when files or folders are renamed, in the files that name them and in files that move. */
import { type LangiumDocument, URI, UriUtils } from 'langium';
import type { FileOperationHandler, LangiumSharedServices } from 'langium/lsp';
import { type FileOperationOptions, type RenameFilesParams, TextEdit, type WorkspaceEdit } from 'vscode-languageserver';
import type { Catalog } from '../../../runtime/api/descriptor.ts';
import type { Catalogs } from '../../catalogs.ts';
import { pathsOfData } from '../../data-files.ts';
import type * as ast from '../../generated/ast.ts';
import { importedUri } from '../../semantics/names/imported-uri.ts';
import { pathRange } from '../navigation/import-path.ts';

export class SynclineFileRenames implements FileOperationHandler {
  readonly fileOperationOptions: FileOperationOptions = {
    willRename: {
      filters: [
        { scheme: 'file', pattern: { glob: '**/*.syncline', matches: 'file' } },
        // Data files can have any name.
        { scheme: 'file', pattern: { glob: '**', matches: 'file' } },
        { scheme: 'file', pattern: { glob: '**', matches: 'folder' } },
      ],
    },
  };
  private readonly shared: LangiumSharedServices;
  private readonly catalogs: Catalogs;

  constructor(shared: LangiumSharedServices, catalogs: Catalogs) {
    this.catalogs = catalogs;
    this.shared = shared;
  }

  willRenameFiles({ files }: RenameFilesParams): WorkspaceEdit | null {
    const changes: Record<string, TextEdit[]> = {};
    for (const document of this.shared.workspace.LangiumDocuments.all) {
      const edits = editsOf(document, this.catalogs(document), (uri) => moved(uri, files));
      if (edits.length > 0) changes[document.uri.toString()] = edits;
    }
    return Object.keys(changes).length > 0 ? { changes } : null;
  }
}

function editsOf(document: LangiumDocument, catalog: Catalog, after: (uri: URI) => URI): TextEdit[] {
  const { imports } = document.parseResult.value as ast.Model;
  const named = [
    ...imports.map((entry) => {
      const written = entry.file?.$refText ?? '';
      return { written, target: importedUri(entry, written), range: pathRange(entry) };
    }),
    ...pathsOfData(document, catalog).map(({ node, uri }) => ({
      written: node.value,
      target: uri,
      range: node.$cstNode?.range,
    })),
  ];
  return named.flatMap(({ written, target, range }) => {
    if (!target || !range) return [];
    const pathTo = (from: URI, to: URI): string => (written.startsWith('/') ? to.path : relativePath(from, to));
    const path = pathTo(after(document.uri), after(target));
    // A path in another valid notation, such as one with `./` in its middle, stays if it still leads to the same file.
    return path === pathTo(document.uri, target) ? [] : [TextEdit.replace(range, JSON.stringify(path))];
  });
}

/** The new URI of a file, also if one of its folders was renamed. */
function moved(uri: URI, files: RenameFilesParams['files']): URI {
  const text = uri.toString();
  for (const { oldUri, newUri } of files) {
    const [from, to] = [URI.parse(oldUri).toString(), URI.parse(newUri).toString()];
    if (text === from) return URI.parse(to);
    if (text.startsWith(`${from}/`)) return URI.parse(to + text.slice(from.length));
  }
  return uri;
}

/** The path from a file to another, as imports write it: `./b.syncline`, `../lib/b.syncline`. */
export function relativePath(from: URI, to: URI): string {
  const path = UriUtils.relative(UriUtils.dirname(from), to);
  return path.startsWith('.') ? path : `./${path}`;
}
