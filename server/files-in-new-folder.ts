/** Finds the Syncline files of a folder that was renamed or moved, because the editor reports only the folder. */
import { type LangiumSharedCoreServices, URI, UriUtils } from 'langium';

/** Empty for a file, and for a folder that the server would not search at its start, such as one in `node_modules`. */
export async function filesInNewFolder({ workspace }: LangiumSharedCoreServices, uri: URI): Promise<URI[]> {
  const { WorkspaceManager: manager, FileSystemProvider: files } = workspace;
  const roots = (manager.workspaceFolders ?? []).map((folder) => URI.parse(folder.uri));
  const isSearched = (folder: URI): boolean => {
    if (roots.some((root) => UriUtils.equals(root, folder))) return true;
    const parent = UriUtils.dirname(folder);
    const isIncluded = manager.shouldIncludeEntry({ uri: folder, isDirectory: true, isFile: false });
    return isIncluded && parent.path !== folder.path && isSearched(parent);
  };
  if (!isSearched(uri)) return [];
  try {
    return (await files.stat(uri)).isDirectory ? await manager.searchFolder(uri) : [];
  } catch {
    // It has been deleted again, or the server runs in a browser.
    return [];
  }
}
