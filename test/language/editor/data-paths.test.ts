import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { URI } from 'langium';
import { NodeFileSystem } from 'langium/node';
import type { TextEdit } from 'vscode-languageserver';
import { TextDocument } from 'vscode-languageserver-textdocument';
import { createSynclineServices } from '../../../language/module.ts';
import { builtinCatalog } from '../../../runtime/plugins/catalog.ts';

describe('completion of the path of a data file', () => {
  const { shared, syncline } = createSynclineServices(NodeFileSystem, builtinCatalog);
  let folder: string;

  before(() => {
    folder = mkdtempSync(join(tmpdir(), 'syncline-paths-'));
    mkdirSync(join(folder, 'logs'));
    for (const name of ['a.txt', 'z.csv', 'b.syncline', '.hidden', 'logs/run']) writeFileSync(join(folder, name), '');
  });

  after(() => rmSync(folder, { recursive: true }));

  /** The text after each item, in the order of the list. */
  async function completed(marked: string, triggerCharacter?: string): Promise<string[]> {
    const uri = URI.file(join(folder, 'main.syncline'));
    const document = shared.workspace.LangiumDocumentFactory.fromString(marked.replace('|', ''), uri);
    const position = document.textDocument.positionAt(marked.indexOf('|'));
    const list = await syncline.lsp.CompletionProvider?.getCompletion(document, {
      textDocument: { uri: String(uri) },
      position,
      context: { triggerKind: triggerCharacter ? 2 : 1, triggerCharacter },
    });
    return (list?.items ?? [])
      .sort((a, b) => String(a.sortText).localeCompare(String(b.sortText), 'en'))
      .map(({ textEdit }) => TextDocument.applyEdits(document.textDocument, [textEdit as TextEdit]));
  }

  it('lists usual files, folders and other files', async () =>
    assert.deepEqual(
      await completed('let d = fromCsv("./|old")'),
      ['z.csv', 'logs/', 'a.txt'].map((name) => `let d = fromCsv("./${name}")`),
    ));

  it('works for every file parameter, in an unfinished call, and in an axis', async () => {
    const calls = builtinCatalog.kinds.flatMap(({ category, name, params }) =>
      Object.keys(params)
        .filter((param) => params[param].kind === 'file')
        .map((param) => `fn f(k: ${category} = ${name}(${param}: "./logs/|")) = k`),
    );
    const axis = 'experiment e { allreduce 1 MB on fromFile(path) using ring\nvary path = ["./logs/|"] }';
    for (const text of [...calls, 'topology t = fromNcclTests("logs/|', axis]) {
      assert.deepEqual(await completed(text), [text.replace('|', 'run')]);
    }
  });

  it('leaves the keys that were typed after the request to the editor', async () =>
    assert.deepEqual(await completed('let d = fromCsv("logs/|r")', '/'), ['let d = fromCsv("logs/runr")']));

  it('offers no path in other texts', async () =>
    assert.deepEqual(await completed('let d = fromCsv("./none.csv", label: "|")'), []));
});
