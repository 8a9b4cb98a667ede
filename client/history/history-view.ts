/**
 * The view of runs: current ones with their progress, then pinned ones, then the others. Selecting one opens its
 * results.
 */

import * as vscode from 'vscode';
import type { PastRun } from '../../runtime/host/runs/past-run.ts';
import { type RunRow, runRows, type Verdict } from '../../runtime/host/runs/run-rows.ts';
import type { Results } from '../runs/results.ts';
import type { RunController } from '../runs/run-controller.ts';
import { outcomeOf as outcomeOfView } from '../runs/status-text.ts';
import { throttle } from '../throttle.ts';
import { runDescription, runTitle, settingsLabels } from './run-label.ts';
import type { StoredRows } from './stored-rows.ts';

export type HistoryItem = { readonly running: Results } | { readonly past: PastRun };

export interface HistoryView extends vscode.Disposable {
  /** In the order of the view. */
  items(): Promise<readonly HistoryItem[]>;
  /** The file with the records of a run. */
  recordsOf(run: PastRun): vscode.Uri;
}

/** Least ms between updates. */
const REFRESH_INTERVAL = 500;

export function createHistoryView(runs: RunController, storedRows: StoredRows): HistoryView {
  const changed = new vscode.EventEmitter<void>();
  const refresh = throttle(() => changed.fire(), REFRESH_INTERVAL);
  let rows = new Map<string, RunRow>();
  let labels: ReadonlyMap<string, string> = new Map();
  const items = async (): Promise<readonly HistoryItem[]> => {
    const running = runs.results().filter((results) => results.view().state === 'running');
    const all = await runs.history.list();
    const stored = await storedRows();
    rows = new Map(stored.map((row) => [row.id, row]));
    labels = settingsLabels(stored);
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
        'running' in item ? runningItem(item.running) : pastItem(item.past, labels, rows.get(item.past.id)),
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

const STATE_ICONS: Partial<Record<PastRun['state'], string>> = {
  cancelled: 'circle-slash',
  interrupted: 'debug-disconnect',
};

const VERDICT_ICONS: Readonly<Record<Verdict, readonly [icon: string, color: string]>> = {
  passed: ['pass', 'testing.iconPassed'],
  open: ['warning', 'list.warningForeground'],
  failed: ['error', 'testing.iconFailed'],
};

function pastItem(run: PastRun, labels: ReadonlyMap<string, string>, row = runRows([run])[0]): vscode.TreeItem {
  const title = runTitle(row, labels);
  const item = new vscode.TreeItem(title);
  item.id = run.id;
  item.description = runDescription(row, new Date());
  const ofState = STATE_ICONS[run.state];
  const [icon, color] = VERDICT_ICONS[row.verdict];
  item.iconPath = ofState ? new vscode.ThemeIcon(ofState) : new vscode.ThemeIcon(icon, new vscode.ThemeColor(color));
  item.contextValue = run.pinned ? 'pinned' : 'past';
  item.tooltip = [title, item.description, run.problem, run.comment].filter(Boolean).join('\n');
  item.command = { command: 'syncline.openRun', title: 'Open', arguments: [{ past: run }] };
  return item;
}
