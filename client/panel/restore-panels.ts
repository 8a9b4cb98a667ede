/** Restores panels of the previous session with their results. */
import * as vscode from 'vscode';
import { COMPARED, loadComparison } from '../history/load-comparison.ts';
import type { Platform } from '../platform.ts';
import type { RunController } from '../runs/run-controller.ts';
import { readPanelState } from './read-panel-state.ts';
import { PANEL_TYPE } from './results-panel.ts';

export interface PanelRestorer extends vscode.Disposable, vscode.WebviewPanelSerializer {}

export function restorePanels(
  runs: Pick<RunController, 'restore' | 'history' | 'workspaceState'>,
  platform: Platform,
): PanelRestorer {
  const serializer: vscode.WebviewPanelSerializer = {
    async deserializeWebviewPanel(panel, data) {
      const state = readPanelState(data);
      // Without a valid state the panel would be empty.
      if (!state) return void panel.dispose();
      const uri = vscode.Uri.parse(state.source);
      const comparison =
        state.view.from === COMPARED &&
        (await loadComparison(uri.fragment.split(','), runs, platform).catch(() => undefined));
      runs.restore(panel, { view: state.view, ...comparison, uri });
    },
  };
  const registration = vscode.window.registerWebviewPanelSerializer(PANEL_TYPE, serializer);
  return { ...serializer, dispose: () => registration.dispose() };
}
