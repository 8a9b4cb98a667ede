/**
 * Results and network share a column, also when one of them has the focus: another column would leave little room for
 * each. Once the user has moved them apart, new results join the other results.
 */
import * as vscode from 'vscode';

export function panelColumn(): vscode.ViewColumn {
  return columnWith('syncline.results') ?? columnWith('syncline.network') ?? vscode.ViewColumn.Beside;
}

function columnWith(viewType: string): vscode.ViewColumn | undefined {
  // VS Code puts a prefix before the type of a panel.
  const matches = ({ input }: vscode.Tab): boolean =>
    input instanceof vscode.TabInputWebview && input.viewType.endsWith(viewType);
  return vscode.window.tabGroups.all.find(({ tabs }) => tabs.some(matches))?.viewColumn;
}
