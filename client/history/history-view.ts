/**
 * The view of runs: current ones with their progress, then pinned ones, then the others. Selecting one opens its
 * results.
 */

import * as vscode from 'vscode';
import type { PastRun } from '../../runtime/host/runs/past-run.ts';
import { type RunRow, runRows } from '../../runtime/host/runs/run-rows.ts';
import type { Results } from '../runs/results.ts';
import type { RunController } from '../runs/run-controller.ts';
import { outcomeOf as outcomeOfView } from '../runs/status-text.ts';
import { throttle } from '../throttle.ts';
import { isSound, runDescription } from './run-label.ts';

export type HistoryItem = { readonly running: Results } | { readonly past: PastRun };

export interface HistoryView extends vscode.Disposable {
  /** In the order of the view. */
  items(): Promise<readonly HistoryItem[]>;
  /** The file with the records of a run. */
  recordsOf(run: PastRun): vscode.Uri;
}

/** Least ms between updates. */
const REFRESH_INTERVAL = 500;

export function createHistoryView(runs: RunController): HistoryView {
  const changed = new vscode.EventEmitter<void>();
  const refresh = throttle(() => changed.fire(), REFRESH_INTERVAL);
  let rows = new Map<string, RunRow>();
  const items = async (): Promise<readonly HistoryItem[]> => {
    const running = runs.results().filter((results) => results.view().state === 'running');
    const all = await runs.history.list();
    rows = new Map(runRows(all).map((row) => [row.id, row]));
    const past = all.filter(({ state }) => state !== 'running');
    return [
      ...running.map((results) => ({ running: results })),
      ...[true, false].flatMap((pinned) => past.filter((run) => run.pinned === pinned).map((run) => ({ past: run }))),
    ];
  };
  const view = vscode.window.createTreeView<HistoryItem>('syncline.history', {
    canSelectMany: true,
    treeDataProvider: {
      onDidChangeTreeData: changed.event,
      getChildren: (item) => (item ? [] : items()) as vscode.ProviderResult<HistoryItem[]>,
      getTreeItem: (item) =>
        'running' in item ? runningItem(item.running) : pastItem(item.past, rows.get(item.past.id)),
    },
  });
  const listeners = vscode.Disposable.from(changed, view, runs.onDidChange(refresh));
  return {
    items,
    recordsOf: ({ id }) => vscode.Uri.parse(runs.history.recordsOf(id)),
    dispose() {
      refresh.cancel();
      listeners.dispose();
    },
  };
}

function runningItem({ uri, experiment, view }: Results): vscode.TreeItem {
  const item = new vscode.TreeItem(experiment);
  const shown = view();
  item.description = `${shown.file},${outcomeOfView(shown).words}`;
  item.iconPath = new vscode.ThemeIcon('sync~spin');
  item.contextValue = 'running';
  item.command = { command: 'syncline.showResults', title: 'Show Results', arguments: [uri, experiment] };
  return item;
}

function pastItem(run: PastRun, row = runRows([run])[0]): vscode.TreeItem {
  const item = new vscode.TreeItem(run.name || [run.experiment, row.changes].filter(Boolean).join(': '));
  item.id = run.id;
  item.description = runDescription(row, new Date());
  const colour = (name: string) => new vscode.ThemeColor(name);
  if (run.state === 'cancelled') item.iconPath = new vscode.ThemeIcon('circle-slash');
  else if (run.state === 'interrupted') item.iconPath = new vscode.ThemeIcon('debug-disconnect');
  else if (isSound(run)) item.iconPath = new vscode.ThemeIcon('pass', colour('testing.iconPassed'));
  else item.iconPath = new vscode.ThemeIcon('error', colour('testing.iconFailed'));
  item.contextValue = run.pinned ? 'pinned' : 'past';
  item.tooltip = [run.experiment, row.changes, item.description, run.problem, run.comment].filter(Boolean).join('\n');
  item.command = { command: 'syncline.openRun', title: 'Open', arguments: [{ past: run }] };
  return item;
}
