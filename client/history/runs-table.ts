/** The panel with the table of runs. Its page, `client/webview/runs-table`, sorts and filters the rows. */
import * as v from 'valibot';
import * as vscode from 'vscode';
import { summaryOf } from '../../runtime/host/runs/past-run.ts';
import { runRows } from '../../runtime/host/runs/run-rows.ts';
import { freshNonce, panelHtml } from '../panel/panel-html.ts';
import { panelStyle } from '../panel/panel-style.ts';
import type { Platform } from '../platform.ts';
import type { RunController } from '../runs/run-controller.ts';
import { throttle } from '../throttle.ts';
import { TABLE_ACTIONS } from './table-actions.ts';

const TITLE = 'Syncline Runs';
/** Least ms between updates. */
const REFRESH_INTERVAL = 1000;

const actionSchema = v.object({
  command: v.picklist(TABLE_ACTIONS.map(({ command }) => command)),
  ids: v.array(v.string()),
});

export function registerRunsTable(
  extensionUri: vscode.Uri,
  runs: RunController,
  { readStored }: Pick<Platform, 'readStored'>,
): vscode.Disposable {
  const { history } = runs;
  let panel: vscode.WebviewPanel | undefined;

  async function send(): Promise<void> {
    const rows = panel?.visible && runRows(await history.list());
    if (rows) void panel?.webview.postMessage(rows);
  }

  async function receive(message: unknown): Promise<void> {
    if (message === 'ready') return send();
    if (!v.is(actionSchema, message)) return;
    const items = (await history.list()).filter(({ id }) => message.ids.includes(id)).map((past) => ({ past }));
    if (items.length > 0) await vscode.commands.executeCommand(message.command, items[0], items);
  }

  /** Runs of versions up to 0.5.0 have no main metric until their records are read once. */
  async function addMetrics(): Promise<void> {
    for (const { id, file, metric, versions, state } of await history.list()) {
      if (!panel || metric || versions || state !== 'done') continue;
      const [stored] = await readStored((await history.readRecords(id)) ?? '', file).catch(() => []);
      const run = await history.find(id);
      if (!stored || !run) continue;
      const { report } = stored;
      await history.put({
        ...run,
        metric: summaryOf(report).metric,
        versions: { syncline: report.origin?.syncline ?? '' },
      });
      runs.historyChanged();
    }
  }

  async function show(): Promise<void> {
    const dist = vscode.Uri.joinPath(extensionUri, 'dist');
    const style = await panelStyle(dist, 'runs-table.css');
    if (panel) return panel.reveal();
    panel = vscode.window.createWebviewPanel('syncline.runs', TITLE, vscode.ViewColumn.One, {
      enableScripts: true,
      localResourceRoots: [dist],
    });
    const { webview } = panel;
    panel.onDidDispose(() => {
      panel = undefined;
    });
    webview.onDidReceiveMessage((message) =>
      receive(message).catch((error: Error) => vscode.window.showErrorMessage(error.message)),
    );
    const scriptUri = String(webview.asWebviewUri(vscode.Uri.joinPath(dist, 'runs-table.js')));
    webview.html = panelHtml({ title: TITLE, cspSource: webview.cspSource, scriptUri, style, nonce: freshNonce() });
    void addMetrics().catch((error: Error) => console.error(error.message));
  }

  const refresh = throttle(() => void send(), REFRESH_INTERVAL);
  return vscode.Disposable.from(vscode.commands.registerCommand('syncline.showRuns', show), runs.onDidChange(refresh), {
    dispose: refresh.cancel,
  });
}
