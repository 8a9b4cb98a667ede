/** Commands that label, delete, restore, repeat and continue stored runs. */
import * as vscode from 'vscode';
import { newRunLike, type PastRun, type RunLabels } from '../../runtime/host/runs/past-run.ts';
import type { RerunMode } from '../../runtime/host/runs/run-task.ts';
import type { RunController } from '../runs/run-controller.ts';
import { pastIn, pickRun, selectedIn } from './pick-run.ts';
import { restoreRun } from './restore-run.ts';

export function registerRunManagement(runs: RunController): vscode.Disposable {
  const register = vscode.commands.registerCommand;
  const { history, projects } = runs;
  const deletions: (readonly PastRun[])[] = [];

  /** A command for one run. */
  const withRun =
    (verb: string, use: (run: PastRun, given: unknown) => Promise<unknown>) =>
    async (item?: unknown, given?: unknown) => {
      const run = pastIn(item) ?? (await pickRun(await history.list(), `Which run do you want to ${verb}?`));
      return run && use(run, given);
    };

  async function label(chosen: readonly PastRun[], labels: RunLabels): Promise<void> {
    for (const { id } of chosen) await history.label(id, labels);
    runs.historyChanged();
  }

  const editLabel = (field: 'name' | 'comment', prompt: string) => async (run: PastRun, given: unknown) => {
    const text = typeof given === 'string' ? given : await vscode.window.showInputBox({ prompt, value: run[field] });
    if (text !== undefined) await label([run], { [field]: text.trim() });
  };

  async function remove(chosen: readonly PastRun[]): Promise<void> {
    const ended = chosen.filter(({ state }) => state !== 'running');
    if (ended.length < chosen.length) void vscode.window.showInformationMessage('Cancel a run before you delete it.');
    if (ended.length === 0) return;
    await label(ended, { deletedAt: Date.now() });
    deletions.push(ended);
    const message = `Deleted ${ended.length} ${ended.length === 1 ? 'run' : 'runs'}.`;
    void vscode.window.showInformationMessage(message, 'Undo').then((answer) => answer && undo(ended));
  }

  async function undo(deleted: readonly PastRun[] = []): Promise<void> {
    if (deletions.includes(deleted)) deletions.splice(deletions.indexOf(deleted), 1);
    await label(deleted, { deletedAt: undefined });
  }

  const rerun = (mode: RerunMode) => async (original: PastRun) => {
    const refuse = (message: string) => void vscode.window.showWarningMessage(message);
    if (!vscode.workspace.isTrusted) return refuse('Experiments run only in a trusted workspace.');
    if (original.isReal) return refuse('This run was made by train.py, and has no texts to run.');
    if (original.state === 'running') return refuse('This run is still running.');
    const run = newRunLike(original, new Date());
    if (!projects || !(await projects.start(run, { mode, original })))
      return refuse('This needs a project folder that can be written. Restore the files of the run, and run them.');
    runs.showWhenStarted(run.id);
    const ended = await projects.follow(run.id, {});
    if (ended?.problem) void vscode.window.showErrorMessage(`${run.experiment}: ${ended.problem}`);
    else if (ended?.repeats) {
      const show = ended.repeats.isSame ? vscode.window.showInformationMessage : vscode.window.showWarningMessage;
      void show(`${run.experiment}: ${ended.note}`);
    }
    // It may have ended before it could be followed.
    if (ended?.state === 'done' && !runs.results().some(({ view }) => view().run === run.id))
      await vscode.commands.executeCommand('syncline.openRun', { past: ended });
    return ended;
  };

  const pin = withRun('pin', (run) => label([run], { pinned: true }));
  const unpin = withRun('unpin', (run) => label([run], { pinned: false }));
  const restore = withRun('restore', (run) => restoreRun(run, projects));
  const removeOne = withRun('delete', (run) => remove([run]));
  return vscode.Disposable.from(
    register('syncline.pinRun', pin),
    register('syncline.unpinRun', unpin),
    register('syncline.nameRun', withRun('name', editLabel('name', 'Name of the run'))),
    register('syncline.annotateRun', withRun('annotate', editLabel('comment', 'Note on the run'))),
    register('syncline.deleteRun', (item?: unknown, selected?: unknown) =>
      selectedIn(selected).length > 0 ? remove(selectedIn(selected)) : removeOne(item),
    ),
    register('syncline.undoDeleteRun', () => undo(deletions.at(-1))),
    register('syncline.restoreRun', restore),
    register('syncline.repeatRun', withRun('repeat', rerun('repeat'))),
    register('syncline.continueRun', withRun('continue', rerun('continue'))),
  );
}
