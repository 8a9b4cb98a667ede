/**
 * The items of the Test Explorer: files, experiments and claims. A file is read when it is opened, saved or expanded.
 */
import * as vscode from 'vscode';
import type { PlannedFile } from '../../runtime/api/plan.ts';
import { LANGUAGE, type SynclineLanguage } from '../language-client.ts';
import { planText } from '../runs/plan-text.ts';
import { throttle } from '../throttle.ts';
import { linesOfTests } from './lines-of-tests.ts';

export interface TestItems extends vscode.Disposable {
  readonly controller: vscode.TestController;
  /** Lists all files of the workspace. */
  findFiles(): Promise<void>;
  fileItem(uri: vscode.Uri): vscode.TestItem;
  /** Updates the tests of a file; while it has errors, existing tests stay. */
  readFile(item: vscode.TestItem): Promise<void>;
}

/** Least ms between updates of the lines of tests while the user types. */
const MOVE_INTERVAL = 300;

const claimTexts = new WeakMap<vscode.TestItem, string>();

/** The claim as it is written. The label of its item is its comment, if it has one. */
export const claimTextOf = (item: vscode.TestItem): string | undefined => claimTexts.get(item);

export function createTestItems(language: SynclineLanguage): TestItems {
  const controller = vscode.tests.createTestController('syncline', 'Syncline');
  const edited = new Set<vscode.TextDocument>();
  const moveSoon = throttle(() => {
    for (const document of edited) moveTests(controller, document);
    edited.clear();
  }, MOVE_INTERVAL);
  const watcher = vscode.workspace.createFileSystemWatcher('**/*.syncline');
  const listeners = vscode.Disposable.from(
    controller,
    vscode.workspace.onDidChangeTextDocument(({ document }) => {
      if (!controller.items.get(String(document.uri))) return;
      edited.add(document);
      moveSoon();
      // Another program has changed the file.
      if (!document.isDirty) void readDocument(document);
    }),
    vscode.workspace.onDidOpenTextDocument((document) => void readDocument(document)),
    vscode.workspace.onDidSaveTextDocument((document) => void readDocument(document)),
    vscode.workspace.onDidCloseTextDocument(({ uri }) => {
      if (!isInWorkspace(uri)) controller.items.delete(String(uri));
    }),
    watcher,
    watcher.onDidCreate((uri) => void fileItem(uri)),
    watcher.onDidChange((uri) => {
      const item = controller.items.get(String(uri));
      if (item && item.children.size > 0 && !isOpen(uri)) void readFile(item);
    }),
    watcher.onDidDelete(forget),
    // The watcher does not see deleted folders.
    vscode.workspace.onDidDeleteFiles(({ files }) => files.forEach(forget)),
  );
  controller.resolveHandler = (item) => (item ? readFile(item) : findFiles());
  controller.refreshHandler = findFiles;
  for (const document of vscode.workspace.textDocuments) void readDocument(document);

  /** `uri` is a file or a folder. */
  function forget(uri: vscode.Uri): void {
    for (const [id] of controller.items) if (`${id}/`.startsWith(`${uri}/`)) controller.items.delete(id);
  }

  async function findFiles(): Promise<void> {
    const files = await vscode.workspace.findFiles('**/*.syncline', '**/node_modules/**');
    const found = new Set(files.map(String));
    for (const [id, { uri }] of controller.items) if (uri && !found.has(id) && !isOpen(uri)) forget(uri);
    for (const file of files) fileItem(file);
  }

  function fileItem(uri: vscode.Uri): vscode.TestItem {
    const known = controller.items.get(String(uri));
    if (known) return known;
    const item = controller.createTestItem(String(uri), vscode.workspace.asRelativePath(uri), uri);
    item.canResolveChildren = true;
    controller.items.add(item);
    return item;
  }

  async function readDocument({ languageId, uri }: vscode.TextDocument): Promise<void> {
    // Ignores virtual documents, such as the older side of a diff.
    if (languageId === LANGUAGE && (uri.scheme === 'untitled' || vscode.workspace.fs.isWritableFileSystem(uri.scheme)))
      await readFile(fileItem(uri));
  }

  async function readFile(item: vscode.TestItem): Promise<void> {
    if (!item.uri || item.parent) return;
    const { planned, nErrors } = await language.ready.then(() => planText(language, item.uri as vscode.Uri));
    item.error = nErrors > 0 ? `the file has ${nErrors === 1 ? 'an error' : `${nErrors} errors`}` : undefined;
    if (!planned) return;
    const found = experimentItems(controller, item.uri, planned);
    // Experiments with errors keep their tests.
    if (nErrors === 0) item.children.replace(found);
    else for (const one of found) item.children.add(one);
  }

  return { controller, findFiles, fileItem, readFile, dispose: () => listeners.dispose() };
}

/** Keeps tests at their lines until the file is read again. Those that are not in the text have no line. */
function moveTests(controller: vscode.TestController, document: vscode.TextDocument): void {
  const lines = linesOfTests(document.getText());
  const put = (item: vscode.TestItem, line: number | undefined) => {
    if (line !== item.range?.start.line)
      item.range = line === undefined ? undefined : new vscode.Range(line, 0, line, 0);
  };
  for (const [, item] of controller.items.get(String(document.uri))?.children ?? []) {
    const own = lines.get(item.label);
    put(item, own?.experiment);
    for (const [i, claim] of claimsOf(item).entries()) put(claim, own?.claims[i]);
  }
}

function experimentItems(
  controller: vscode.TestController,
  uri: vscode.Uri,
  { plan, places }: PlannedFile,
): vscode.TestItem[] {
  return plan.experiments.map(({ name, title, claims }, i) => {
    const item = controller.createTestItem(experimentId(uri, name), name, uri);
    item.description = title;
    const { startLine, startCharacter, endLine, endCharacter } = places.experiments[i].name;
    item.range = new vscode.Range(startLine, startCharacter, endLine, endCharacter);
    item.children.replace(
      claims.map(({ text }, c) => {
        const { startLine: line, comment } = places.experiments[i].claims[c];
        const claim = controller.createTestItem(`${experimentId(uri, name)}#${c}`, comment ?? text, uri);
        claimTexts.set(claim, text);
        claim.description = comment && text;
        claim.range = new vscode.Range(line, 0, line, 0);
        claim.sortText = String(c).padStart(4, '0');
        return claim;
      }),
    );
    item.sortText = String(i).padStart(4, '0');
    return item;
  });
}

const isOpen = (uri: vscode.Uri): boolean =>
  vscode.workspace.textDocuments.some((document) => String(document.uri) === String(uri));

/** Other files have tests while they are open, such as an example that is looked at. */
const isInWorkspace = (uri: vscode.Uri): boolean => vscode.workspace.getWorkspaceFolder(uri) !== undefined;

export const experimentId = (uri: vscode.Uri, name: string): string => `${uri}#${name}`;
export const claimsOf = (item: vscode.TestItem): vscode.TestItem[] => [...item.children].map(([, claim]) => claim);
