/** Finds the runs that a command is about: in its arguments, or by asking. */
import * as vscode from 'vscode';
import type { PastRun } from '../../runtime/host/runs/past-run.ts';
import { runRows } from '../../runtime/host/runs/run-rows.ts';
import { runDescription } from './run-label.ts';

export function pastIn(item: unknown): PastRun | undefined {
  return typeof item === 'object' && item !== null && 'past' in item ? (item as { past: PastRun }).past : undefined;
}

export const selectedIn = (selected: unknown): PastRun[] =>
  Array.isArray(selected) ? selected.flatMap((one) => pastIn(one) ?? []) : [];

export async function pickRun(
  candidates: readonly PastRun[],
  placeHolder: string,
  ifNone = 'There are no past runs yet.',
  detailOf?: (run: PastRun) => string,
): Promise<PastRun | undefined> {
  if (candidates.length === 0) {
    void vscode.window.showInformationMessage(ifNone);
    return undefined;
  }
  const items = runRows(candidates).map((row, i) => ({
    label: row.name || row.experiment,
    description: runDescription(row, new Date()),
    detail: detailOf?.(candidates[i]),
    run: candidates[i],
  }));
  return (await vscode.window.showQuickPick(items, { placeHolder, matchOnDescription: true, matchOnDetail: true }))
    ?.run;
}
