/** Tells the user when a file is edited during a debug session, which keeps running the text that it started with. */
import * as vscode from 'vscode';

const RESTART = 'Restart with the New Text';

export interface EditNotice extends vscode.Disposable {
  /** Whether the lines of the session no longer match the document. */
  isEdited(document: vscode.TextDocument): boolean;
  /** Call it when a session starts or restarts. */
  reset(): void;
}

export function createEditNotice(language: string, debugType: string): EditNotice {
  const edited = new Set<string>();
  const listener = vscode.workspace.onDidChangeTextDocument(async ({ document, contentChanges }) => {
    const session = vscode.debug.activeDebugSession;
    if (session?.type !== debugType || document.languageId !== language || contentChanges.length === 0) return;
    if (edited.has(String(document.uri))) return;
    // The inputs of the debug console and of breakpoint conditions are documents of this language too.
    const isInEditor = vscode.window.visibleTextEditors.some(
      (editor) => editor.document === document && editor.viewColumn,
    );
    if (!isInEditor && document.uri.scheme !== 'file') return;
    edited.add(String(document.uri));
    const file = vscode.workspace.asRelativePath(document.uri);
    const message = `${file} has changed. The debugger is still running the old text, so its line numbers may not match.`;
    vscode.debug.activeDebugConsole.appendLine(message);
    const choice = await vscode.window.showWarningMessage(message, RESTART);
    if (choice && vscode.debug.activeDebugSession?.id === session.id)
      await vscode.commands.executeCommand('workbench.action.debug.restart');
  });
  return {
    isEdited: ({ uri }) => edited.has(String(uri)),
    reset: () => edited.clear(),
    dispose: () => listener.dispose(),
  };
}
