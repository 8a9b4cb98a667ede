/** Commands for past runs and stored results: open, compare, pin, delete. */
import * as vscode from 'vscode';
import type { ExperimentReport } from '../../runtime/api/report.ts';
import { baseName } from '../base-name.ts';
import type { ResultsView } from '../messages.ts';
import type { Platform } from '../platform.ts';
import type { RunController } from '../runs/run-controller.ts';
import { RUN_SCHEME } from '../runs/run-texts.ts';
import { editsBetween, ownLines } from './changed-inputs.ts';
import { type PastRun, pastRun } from './past-run.ts';
import { findSimulation } from './real-runs.ts';
import { comparisonLabel, momentOf, runDescription } from './run-label.ts';

export function registerHistoryCommands(
  runs: RunController,
  { readStored }: Pick<Platform, 'readStored'>,
): vscode.Disposable {
  const register = vscode.commands.registerCommand;
  const { history } = runs;

  /** The report, computed from the stored records. */
  async function reportOf(run: PastRun): Promise<ExperimentReport | null> {
    const text = await history.readRecords(run.id);
    return text ? ((await readStored(text, run.file))[0]?.report ?? null) : null;
  }

  async function viewOf(run: PastRun): Promise<ResultsView> {
    const { id, experiment, file, state, problem, note, isQuick, started } = run;
    const from = `run ${momentOf(new Date(started), new Date())}`;
    const report = await reportOf(run);
    return {
      experiment,
      file,
      state,
      problem,
      report,
      earlier: true,
      run: id,
      from,
      ...(note && { note }),
      ...(isQuick && { isQuick }),
    };
  }

  const uriOf = ({ id, file }: PastRun, beside = '') =>
    vscode.Uri.from({ scheme: RUN_SCHEME, path: `/${file}`, query: id, fragment: beside });

  async function open(item: unknown): Promise<void> {
    const run = await pastOf(item, 'Which run do you want to open?');
    if (run?.isReal) await openReal(run);
    else if (run) runs.open({ uri: uriOf(run), view: await viewOf(run), source: vscode.Uri.parse(run.source) });
  }

  /** Draws a real run over a simulated one: by default, the one that was exported. */
  async function openReal(run: PastRun, chosen?: PastRun): Promise<void> {
    const text = (await history.readRecords(run.id)) ?? '';
    const [{ real }] = await readStored(text, run.file);
    const simulation = chosen
      ? { run: chosen, records: await history.readRecords(chosen.id) }
      : real && (await findSimulation(history, run.experiment, real));
    const [{ report }] = await readStored(`${text}\n${simulation?.records ?? ''}`, run.file);
    const { experiment, file, state } = run;
    const view = { experiment, file, state, problem: null, report, earlier: true, from: 'real run' };
    runs.open({
      uri: uriOf(run, simulation?.run.id),
      view: simulation ? view : { ...view, note: `run ${experiment}, and then choose Compare Runs` },
      ...(simulation && { source: vscode.Uri.parse(simulation.run.source) }),
    });
  }

  /** Copies a real run into the history, so that it can be compared with later simulations too. */
  async function addReal(file: vscode.Uri, text: string, report: ExperimentReport): Promise<PastRun> {
    const { mtime, size } = await vscode.workspace.fs.stat(file);
    const id = `real-${Math.round(mtime)}-${size}`;
    const seconds = Number(report.rows.at(-1)?.wallClock ?? 0);
    const facts = { id, source: String(file), started: new Date(), seconds, text: '' };
    const view: ResultsView = {
      experiment: report.experiment,
      file: baseName(file.path),
      state: 'done',
      problem: null,
      report,
      earlier: true,
    };
    const run = (await history.find(id)) ?? { ...pastRun(facts, view), isReal: true };
    await vscode.workspace.fs.writeFile(vscode.Uri.parse(history.recordsOf(id)), new TextEncoder().encode(text));
    await change(() => history.put(run));
    return run;
  }

  /** Opens the later of two runs, with the series of the earlier one in pale colours. */
  async function compare(item: unknown, selected: unknown): Promise<void> {
    const chosen = Array.isArray(selected) ? selected.flatMap((one) => pastIn(one) ?? []) : [];
    const one = chosen[0] ?? (await pastOf(item, 'Which run do you want to compare?'));
    if (!one) return;
    const others = (await history.list()).filter(
      ({ id, experiment }) => id !== one.id && experiment === one.experiment,
    );
    const other =
      chosen[1] ??
      (await pick(
        others,
        `With which other run of ${one.experiment} do you want to compare it?`,
        `${one.experiment} has run once: run it again to compare.`,
        (run) => (run.isReal || one.isReal ? '' : ownLines(run, one)),
      ));
    if (!other) return;
    if (one.isReal !== other.isReal) return one.isReal ? openReal(one, other) : openReal(other, one);
    const [then, now] = one.started < other.started ? [one, other] : [other, one];
    const [view, before] = await Promise.all([viewOf(now), viewOf(then)]);
    const label = comparisonLabel(new Date(now.started), new Date(then.started), new Date());
    // Otherwise the missing lines of the earlier run would look like a fault.
    const isSame = JSON.stringify(view.report?.rows) === JSON.stringify(before.report?.rows);
    const from = isSame ? `${label}: same results` : label;
    const edits = now.isReal ? undefined : editsBetween(then, now);
    runs.open({
      uri: uriOf(now, then.id),
      ...(!now.isReal && { source: vscode.Uri.parse(now.source) }),
      view: { ...view, ...(before.report && { before: before.report }), ...(edits && { edits }), from },
    });
  }

  async function pin(item: unknown, pinned: boolean): Promise<void> {
    const run = await pastOf(item, pinned ? 'Which run do you want to pin?' : 'Which run do you want to unpin?');
    if (run) await change(() => history.put({ ...run, pinned }));
  }

  async function remove(item: unknown, selected: unknown): Promise<void> {
    const chosen = Array.isArray(selected) ? selected.flatMap((one) => pastIn(one) ?? []) : [];
    const one = chosen.length > 0 ? undefined : await pastOf(item, 'Which run do you want to delete?');
    await change(async () => {
      for (const run of one ? [one] : chosen) await history.remove(run.id);
    });
  }

  async function change(work: () => Promise<void>): Promise<void> {
    await work();
    runs.historyChanged();
  }

  async function pastOf(item: unknown, question: string): Promise<PastRun | undefined> {
    return pastIn(item) ?? pick(await history.list(), question);
  }

  /** Opens results that were computed by the command line or on another machine. */
  async function openResults(given: unknown): Promise<void> {
    const filters = { Results: ['jsonl', 'json', 'unfinished'] };
    const file =
      given instanceof vscode.Uri
        ? given
        : (await vscode.window.showOpenDialog({ filters, openLabel: 'Open Results' }))?.[0];
    if (!file) return;
    const name = baseName(file.path);
    try {
      const text = new TextDecoder().decode(await vscode.workspace.fs.readFile(file));
      const results = await readStored(text, name);
      if (results.length === 1 && results[0].real) return await openReal(await addReal(file, text, results[0].report));
      for (const { report } of results) {
        const { experiment, origin, progress } = report;
        const source = origin && (await sourceOf(origin.file));
        const state = progress.done < progress.total ? 'cancelled' : 'done';
        const view = { experiment, file: origin?.file ?? name, state, problem: null, report, earlier: true } as const;
        runs.open({ uri: file, view: { ...view, from: `from ${name}` }, ...(source && { source }) });
      }
    } catch (error) {
      void vscode.window.showErrorMessage(`${name} could not be opened: ${(error as Error).message}`);
    }
  }

  return vscode.Disposable.from(
    register('syncline.openRun', open),
    register('syncline.compareRuns', compare),
    register('syncline.pinRun', (item?: unknown) => pin(item, true)),
    register('syncline.unpinRun', (item?: unknown) => pin(item, false)),
    register('syncline.deleteRun', remove),
    register('syncline.openResults', openResults),
  );
}

function pastIn(item: unknown): PastRun | undefined {
  return typeof item === 'object' && item !== null && 'past' in item ? (item as { past: PastRun }).past : undefined;
}

async function pick(
  candidates: readonly PastRun[],
  placeHolder: string,
  ifNone = 'There are no past runs yet.',
  detailOf?: (run: PastRun) => string,
): Promise<PastRun | undefined> {
  if (candidates.length === 0) {
    void vscode.window.showInformationMessage(ifNone);
    return undefined;
  }
  const items = candidates.map((run) => ({
    label: run.experiment,
    description: runDescription(run, new Date()),
    detail: detailOf?.(run),
    run,
  }));
  return (await vscode.window.showQuickPick(items, { placeHolder, matchOnDescription: true, matchOnDetail: true }))
    ?.run;
}

/** The file of that name in the workspace, if it is unique. */
async function sourceOf(file: string): Promise<vscode.Uri | undefined> {
  const name = file.slice(Math.max(file.lastIndexOf('/'), file.lastIndexOf('\\')) + 1);
  const found = await vscode.workspace.findFiles(`**/${name.replace(/[[\]{}*?]/g, '?')}`, '**/node_modules/**', 2);
  return found.length === 1 ? found[0] : undefined;
}
