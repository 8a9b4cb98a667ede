/** Runs claims as tests in VS Code's Test Explorer. A test starts the same run as the code lens, but opens no panel. */
import * as vscode from 'vscode';
import { LANGUAGE, type SynclineLanguage } from '../language-client.ts';
import type { ResultsView } from '../messages.ts';
import { isPlanned, planText, requestOf, stoppedIn } from '../runs/plan-text.ts';
import type { RunController } from '../runs/run-controller.ts';
import { registerAddTest } from './add-test.ts';
import { reportTests } from './report-tests.ts';
import { claimsOf, createTestItems, experimentId, type TestItems } from './test-items.ts';

export interface TestExplorer extends vscode.Disposable {
  readonly controller: vscode.TestController;
  /** Runs the requested tests, or all: once, or after each save until it is cancelled. */
  run(request: vscode.TestRunRequest, token: vscode.CancellationToken): Promise<void>;
}

interface State {
  readonly language: SynclineLanguage;
  readonly runs: RunController;
  readonly items: TestItems;
  /** Ids of experiments in a current test run, which reports their results itself. */
  readonly underTest: Set<string>;
  /** The verdicts of runs that were reported, by id. */
  readonly reported: Map<string, string>;
}

interface TestRequest {
  readonly request: vscode.TestRunRequest;
  readonly token: vscode.CancellationToken;
  readonly isQuick: boolean;
}

export function createTestExplorer(language: SynclineLanguage, runs: RunController): TestExplorer {
  const items = createTestItems(language);
  const state: State = { language, runs, items, underTest: new Set(), reported: new Map() };
  const start = async (request: vscode.TestRunRequest, token: vscode.CancellationToken, isQuick = false) =>
    (request.continuous ? runOnSave : run)(state, { request, token, isQuick });
  const profile = (name: string, isQuick: boolean) =>
    items.controller.createRunProfile(
      name,
      vscode.TestRunProfileKind.Run,
      (request, token) => start(request, token, isQuick),
      !isQuick,
      undefined,
      true,
    );
  const listeners = vscode.Disposable.from(
    items,
    registerAddTest(language, items),
    runs.onDidChange(() => reportOtherRuns(state)),
    profile('Run', false),
    profile('Run a Sample of the Points', true),
  );
  return { controller: items.controller, run: start, dispose: () => listeners.dispose() };
}

async function run(state: State, asked: TestRequest): Promise<void> {
  const { items } = state;
  const { request, token } = asked;
  if (!request.include) await items.findFiles();
  const chosen = request.include ?? [...items.controller.items].map(([, item]) => item);
  const testRun = items.controller.createTestRun(request);
  try {
    for (const [file, experiments] of await experimentsOf(items, chosen)) {
      if (token.isCancellationRequested) break;
      await runFile(state, asked, testRun, file, experiments);
    }
  } finally {
    testRun.end();
  }
}

/** Names of the selected experiments by file. A claim selects its experiment, a file all of them. */
async function experimentsOf(
  { readFile }: TestItems,
  chosen: readonly vscode.TestItem[],
): Promise<ReadonlyMap<vscode.TestItem, ReadonlySet<string>>> {
  const found = new Map<vscode.TestItem, Set<string>>();
  for (const item of chosen) {
    const file = item.parent?.parent ?? item.parent ?? item;
    const names = found.get(file) ?? new Set();
    found.set(file, names);
    if (item !== file) names.add((item.parent === file ? item : (item.parent as vscode.TestItem)).label);
    else {
      // The text may have changed since it was read.
      await readFile(file);
      for (const [, { label }] of file.children) names.add(label);
    }
  }
  return found;
}

async function runFile(
  { language, runs, underTest, reported }: State,
  { request, token, isQuick }: TestRequest,
  testRun: vscode.TestRun,
  fileItem: vscode.TestItem,
  names: ReadonlySet<string>,
): Promise<void> {
  const excluded = new Set(request.exclude);
  if (!fileItem.uri || excluded.has(fileItem)) return;
  const file = await planText(language, fileItem.uri, isQuick);
  if (!isPlanned(file)) {
    testRun.errored(fileItem, new vscode.TestMessage(`${fileItem.label} has errors: nothing was run.`));
    return;
  }
  if (file.nErrors > 0) testRun.errored(fileItem, new vscode.TestMessage(`${fileItem.label} has errors.`));
  const items = [...fileItem.children].map(([, item]) => item).filter((item) => names.has(item.label));
  for (const item of items) for (const one of [item, ...claimsOf(item)]) testRun.enqueued(one);
  for (const item of items) {
    if (excluded.has(item)) continue;
    if (token.isCancellationRequested) break;
    if (!file.planned.plan.experiments.some(({ name }) => name === item.label)) {
      const why = stoppedIn(file, item.label)?.error.message ?? 'the file has errors';
      testRun.errored(item, new vscode.TestMessage(`${item.label} was not run: ${why}`));
      continue;
    }
    for (const one of [item, ...claimsOf(item)]) testRun.started(one);
    const start = performance.now();
    underTest.add(item.id);
    const running = runs.run(requestOf(file, item.label, 'nothing'));
    const cancel = token.onCancellationRequested(() => {
      const results = runs.find(file.uri, item.label);
      if (results) runs.cancel(results);
    });
    const view = await running.finally(() => {
      cancel.dispose();
      underTest.delete(item.id);
    });
    if (view.run !== undefined) reported.set(view.run, verdictsOf(view));
    reportTests(testRun, item, view, { ms: performance.now() - start });
  }
}

/** Reports runs that were started by a code lens or command, and their verdicts after an edit of the file. */
function reportOtherRuns({ runs, items, underTest, reported }: State): void {
  for (const { uri, experiment, view } of runs.results()) {
    const latest = view();
    const { run: id, state } = latest;
    const verdicts = verdictsOf(latest);
    if (id === undefined || reported.get(id) === verdicts || state === 'running' || latest.earlier || latest.from)
      continue;
    const isChanged = reported.has(id);
    reported.set(id, verdicts);
    const key = experimentId(uri, experiment);
    const file = items.controller.items.get(String(uri));
    if (!file || underTest.has(key)) continue;
    const report = (): void => {
      const item = file.children.get(key);
      if (!item || reported.get(id) !== verdicts) return;
      const isEditing = isChanged || latest.isLive === true;
      const testRun = items.controller.createTestRun(new vscode.TestRunRequest([item]), experiment, !isEditing);
      // VS Code would only dim the icon of an invalidated result, which still reads as a verdict.
      if (latest.changed) for (const one of [item, ...claimsOf(item)]) testRun.skipped(one);
      else reportTests(testRun, item, latest, { isEditing });
      testRun.end();
    };
    // Claims that were edited after the run have other texts than their tests.
    if (isChanged) void items.readFile(file).then(report);
    else report();
  }
}

/** Runs the tests of a file after each save. */
function runOnSave(state: State, { request, token, isQuick }: TestRequest): void {
  const files = request.include?.map((item) => String(item.uri));
  const saves = vscode.workspace.onDidSaveTextDocument(async ({ languageId, uri }) => {
    if (languageId !== LANGUAGE || (files && !files.includes(String(uri)))) return;
    const chosen = request.include?.filter((item) => String(item.uri) === String(uri)) ?? [state.items.fileItem(uri)];
    const once = new vscode.TestRunRequest(chosen, request.exclude, request.profile, true);
    await run(state, { request: once, token, isQuick });
  });
  token.onCancellationRequested(() => saves.dispose());
}

const verdictsOf = ({ report, changed }: ResultsView): string =>
  JSON.stringify([changed, report?.expectations.map(({ text, passed }) => [text, passed])]);
