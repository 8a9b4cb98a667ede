/**
 * The table of runs. It is a view below the editors, where it has the width of the window and leaves the source visible. Its
 * page, `client/webview/runs-table`, sorts and filters the rows.
 */
import * as v from 'valibot';
import * as vscode from 'vscode';
import { freshNonce, panelHtml } from '../panel/panel-html.ts';
import { panelStyle } from '../panel/panel-style.ts';
import type { RunController } from '../runs/run-controller.ts';
import { throttle } from '../throttle.ts';
import type { StoredRows } from './stored-rows.ts';
import { type RowsMessage, TABLE_ACTIONS, type TableRequest } from './table-actions.ts';

const VIEW = 'syncline.runsTable';
const TITLE = 'Syncline Runs';
/** Least ms between updates. */
const REFRESH_INTERVAL = 500;

const ids = v.array(v.string());
const requestSchema = v.variant('type', [
  v.object({ type: v.literal('ready') }),
  v.object({ type: v.literal('command'), command: v.picklist(TABLE_ACTIONS.map(({ command }) => command)), ids }),
  v.object({ type: v.literal('versions'), name: v.string(), ids }),
]) satisfies v.GenericSchema<unknown, TableRequest>;

export function registerRunsTable(
  extensionUri: vscode.Uri,
  runs: RunController,
  storedRows: StoredRows,
): vscode.Disposable {
  let view: vscode.WebviewView | undefined;
  /** The rows that the page has, as JSON by id. */
  let sent = new Map<string, string>();

  async function send(): Promise<void> {
    const rows = view?.visible && (await storedRows());
    if (!rows) return;
    const before = sent;
    sent = new Map(rows.map((row) => [row.id, JSON.stringify(row)]));
    const changed = rows.filter(({ id }) => sent.get(id) !== before.get(id));
    void view?.webview.postMessage({ ids: [...sent.keys()], changed } satisfies RowsMessage);
  }

  async function receive(request: unknown): Promise<void> {
    if (!v.is(requestSchema, request)) return;
    if (request.type === 'ready') {
      sent.clear();
      return send();
    }
    const chosen = (await runs.history.list()).filter(({ id }) => request.ids.includes(id));
    const items = chosen.map((past) => ({ past }));
    if (request.type === 'command' && items.length > 0)
      await vscode.commands.executeCommand(request.command, items[0], items);
    if (request.type === 'versions' && chosen.length === 2) await runs.showVersions(chosen[1], chosen[0], request.name);
  }

  async function resolveWebviewView(resolved: vscode.WebviewView): Promise<void> {
    const dist = vscode.Uri.joinPath(extensionUri, 'dist');
    const { webview } = resolved;
    view = resolved;
    resolved.onDidDispose(() => {
      view = undefined;
    });
    webview.options = { enableScripts: true, localResourceRoots: [dist] };
    webview.onDidReceiveMessage((message) =>
      receive(message).catch((error: Error) => vscode.window.showErrorMessage(error.message)),
    );
    const style = await panelStyle(dist, 'runs-table.css');
    const scriptUri = String(webview.asWebviewUri(vscode.Uri.joinPath(dist, 'runs-table.js')));
    webview.html = panelHtml({ title: TITLE, cspSource: webview.cspSource, scriptUri, style, nonce: freshNonce() });
  }

  const refresh = throttle(() => void send(), REFRESH_INTERVAL);
  return vscode.Disposable.from(
    vscode.window.registerWebviewViewProvider(VIEW, { resolveWebviewView }),
    vscode.commands.registerCommand('syncline.showRuns', () => vscode.commands.executeCommand(`${VIEW}.focus`)),
    runs.onDidChange(refresh),
    { dispose: refresh.cancel },
  );
}
