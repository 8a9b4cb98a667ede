/**
 * The style sheet of a panel as a text for its page. A page that requests the file from VS Code starts its script
 * later.
 */
import * as vscode from 'vscode';

const known = new Map<string, Promise<string>>();

/** Reads a file of `dist` once per window. Without the file, the page has the style of its browser. */
export async function panelStyle(
  dist: vscode.Uri,
  file: 'webview.css' | 'network.css' | 'runs-table.css',
): Promise<string> {
  const style = known.get(file) ?? readText(vscode.Uri.joinPath(dist, file));
  known.set(file, style);
  try {
    return await style;
  } catch {
    known.delete(file);
    return '';
  }
}

const readText = async (uri: vscode.Uri): Promise<string> =>
  new TextDecoder().decode(await vscode.workspace.fs.readFile(uri));
