import assert from 'node:assert/strict';
import { TextDocument } from 'vscode-languageserver-textdocument';
import { startServer } from '../../server/plain-client.ts';
import { atCursor, fileOf, services } from './editor-harness.ts';

const optimizer = (name: string): string => `optimizer ${name}(lr: positive) {
  measure speed = norm(gradient)
  x = x - lr * gradient
}
`;
const EXPERIMENT = `experiment e {
  train quadratic([1, 4]) with method(lr: 0.1) until speed < 1 within 20 steps
  vary method = [first, second]
  chart bar(x: method, y: speed)
  expect speed[method: first] < loss
}
`;
const TEXT = optimizer('first') + optimizer('second') + EXPERIMENT;

/** `piece` is a part of the text with a cursor. */
async function requestAt(piece: string, text = TEXT) {
  const { document, position, uri } = await atCursor(text.replace(piece.replace('|', ''), piece));
  return { document, uri, params: { textDocument: { uri }, position } };
}

async function renamed(piece: string, newName: string, text = TEXT): Promise<string> {
  const { document, uri, params } = await requestAt(piece, text);
  const edit = await services.lsp.RenameProvider?.rename(document, { ...params, newName });
  return TextDocument.applyEdits(document.textDocument, edit?.changes?.[uri] ?? []);
}

describe('the name of a `measure` line', () => {
  for (const piece of ['measure sp|eed', 'y: sp|eed', 'until sp|eed']) {
    it(`is renamed from ${piece} in all bodies that share its column`, async () => {
      const unrelated = optimizer('third');
      assert.equal(await renamed(piece, 'pace', TEXT + unrelated), TEXT.replaceAll('speed', 'pace') + unrelated);
    });
  }

  it('is followed into an imported file, and lists each use once', async () => {
    const library = await fileOf('measures.syncline', optimizer('first') + optimizer('second'));
    const { document, params } = await requestAt('y: sp|eed', `import "./measures.syncline"\n${EXPERIMENT}`);
    const links = (await services.lsp.DefinitionProvider?.getDefinition(document, params)) ?? [];
    assert.deepEqual(
      links.map(({ targetUri, targetSelectionRange }) => [targetUri, targetSelectionRange.start.line]),
      [1, 5].map((line) => [String(library.uri), line]),
    );
    const context = { includeDeclaration: false };
    const uses = (await services.lsp.ReferencesProvider?.findReferences(document, { ...params, context })) ?? [];
    assert.deepEqual(
      uses.map(({ range }) => range.start.line),
      [2, 4, 5],
    );
  });

  it('cannot take the name of a metric or an axis that the experiment reads', async () => {
    await assert.rejects(renamed('measure sp|eed', 'loss'), /instead of the metric `loss`/);
    await assert.rejects(renamed('measure sp|eed', 'method'), /would mean the axis/);
  });
});

describe('a refused rename', () => {
  it('names the axis through which a parameter is passed', async () => {
    for (const piece of ['first(l|r', 'method(l|r'])
      await assert.rejects(renamed(piece, 'rate'), /line 10 .* axis `method`/);
  });

  it('reaches the editor as the error of the request', async () => {
    const server = startServer(['--stdio']);
    try {
      await server.request('initialize', { capabilities: {} });
      server.notify('initialized', {});
      const textDocument = { uri: 'untitled:rename.syncline', languageId: 'syncline', version: 1, text: TEXT };
      server.notify('textDocument/didOpen', { textDocument });
      await server.notification('textDocument/publishDiagnostics', () => true);
      const params = { textDocument, position: { line: 0, character: 12 }, newName: 'second' };
      await assert.rejects(server.request('textDocument/rename', params), /`second` is taken/);
    } finally {
      server.child.kill();
    }
  });
});
