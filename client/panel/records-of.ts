/** Reads the records of results: from the history, or from the file that was opened. */
import * as vscode from 'vscode';
import type { RunStore } from '../history/run-store.ts';
import type { Results } from '../runs/results.ts';

/** `undefined` if only their report is known. */
export async function recordsOf({ uri, view }: Results, history: RunStore): Promise<string | undefined> {
  const { run } = view();
  if (run !== undefined) return history.readRecords(run);
  if (!/\.(jsonl|unfinished|curves)$/.test(uri.path)) return undefined;
  return vscode.workspace.fs.readFile(uri).then(
    (bytes) => new TextDecoder().decode(bytes),
    () => undefined,
  );
}
