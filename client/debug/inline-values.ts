/** Shows behind the lines of a stopped body what they have computed for the selected worker. */
import * as vscode from 'vscode';
import type { EditNotice } from './edit-notice.ts';

interface InlineValues {
  /** Lines count from 0. */
  readonly values: readonly { readonly line: number; readonly text: string }[];
}

export function registerInlineValues(language: string, debugType: string, edits: EditNotice): vscode.Disposable {
  return vscode.languages.registerInlineValuesProvider(language, {
    async provideInlineValues(document, _range, { frameId, stoppedLocation }) {
      const session = vscode.debug.activeDebugSession;
      if (session?.type !== debugType) return [];
      if (edits.isEdited(document))
        return [new vscode.InlineValueText(stoppedLocation, 'running the old text; restart to apply your edit')];
      // The run may have continued in the meantime.
      const answer: InlineValues = await session
        .customRequest('inlineValues', { frameId })
        .then(undefined, () => ({ values: [] }));
      return answer.values
        .filter(({ line }) => line < document.lineCount)
        .map(({ line, text }) => new vscode.InlineValueText(document.lineAt(line).range, text));
    },
  });
}
