import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import * as vscode from 'vscode';
import { activateExtension } from './editing.ts';

describe('the commands that export a method', () => {
  let folder: string;
  before(async () => {
    folder = mkdtempSync(path.join(tmpdir(), 'syncline-export-'));
    await activateExtension();
  });
  after(async () => {
    await vscode.commands.executeCommand('workbench.action.closeAllEditors');
    rmSync(folder, { recursive: true, force: true });
  });

  it('writes a Python file beside the experiment, and keeps an existing one', async () => {
    const file = vscode.Uri.file(path.join(folder, 'mine.syncline'));
    writeFileSync(file.fsPath, 'experiment first { train quadratic([1, 2]) with adam(lr: 0.1) for 10 steps }');
    writeFileSync(path.join(folder, 'method.py'), 'mine');
    await vscode.window.showTextDocument(file);
    const written = await vscode.commands.executeCommand<vscode.Uri>('syncline.exportMethod');
    assert.equal(path.basename(written.fsPath), 'method_2.py');
    assert.match(readFileSync(written.fsPath, 'utf8'), /^def adam\([\s\S]*^class Optimizer\(/m);
    assert.equal(readFileSync(path.join(folder, 'method.py'), 'utf8'), 'mine');
  });

  it('opens the body at the cursor as an algorithm box', async () => {
    const file = vscode.Uri.file(path.join(folder, 'boxes.syncline'));
    writeFileSync(file.fsPath, 'optimizer a { x = x - gradient }\noptimizer b(lr: positive) { x = x - lr * gradient }');
    await vscode.window.showTextDocument(file, { selection: new vscode.Range(1, 3, 1, 3) });
    const opened = await vscode.commands.executeCommand<vscode.Uri>('syncline.exportAlgorithmBox');
    const text = (await vscode.workspace.openTextDocument(opened)).getText();
    await vscode.commands.executeCommand('workbench.action.revertAndCloseActiveEditor');
    assert.ok(text.includes(String.raw`\State $x \gets x - \eta \, g$`), text);
  });
});
