/** Copies files of the extension to a folder of the user; never overwrites a file. */
import * as vscode from 'vscode';

export interface Placed {
  /** Path relative to the folder. */
  readonly name: string;
  readonly from: vscode.Uri;
}

/**
 * The first file gets an unused name. The others are only written if they are missing, because the first refers to
 * them. Returns the first.
 */
export async function placeFiles(folder: vscode.Uri, [first, ...others]: readonly Placed[]): Promise<vscode.Uri> {
  const { fs } = vscode.workspace;
  // The other files come first, because the first one has errors without them.
  for (const { name, from } of others) {
    const beside = vscode.Uri.joinPath(folder, name);
    if (!(await exists(beside))) await fs.copy(from, beside, { overwrite: false });
  }
  const target = await freeName(folder, first.name);
  await fs.copy(first.from, target, { overwrite: false });
  return target;
}

/** `ring.syncline`, `ring-2.syncline`, ... */
export async function freeName(folder: vscode.Uri, name: string, separator = '-'): Promise<vscode.Uri> {
  for (let n = 1; ; n++) {
    const target = vscode.Uri.joinPath(folder, n === 1 ? name : name.replace(/(\.\w+)$/, `${separator}${n}$1`));
    if (!(await exists(target))) return target;
  }
}

function exists(uri: vscode.Uri): Promise<boolean> {
  return Promise.resolve(vscode.workspace.fs.stat(uri)).then(
    () => true,
    () => false,
  );
}
