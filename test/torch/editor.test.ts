/** The language server with a real PyTorch. */
import assert from 'node:assert/strict';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Diagnostic } from 'vscode-languageserver';
import { startServer } from '../server/plain-client.ts';
import { trustedFolder } from './run-model.ts';

const MODEL = `import os, time, torch
from helper import NAME
while not os.path.exists("go"): time.sleep(0.05)
def model(): return torch.nn.Linear(2, 1)
def data(): return torch.ones(4, 2), torch.ones(4, 1)
def loss(model, batch): return model(batch[0]).mean()
def metrics(model, batch): return {NAME: 1}
`;
const TEXT = 'experiment a {\n  train fromTorch("./model.py") with sgd(lr: 0.1) for 2 steps\n  expect own > 0\n}\n';

describe('a PyTorch model in the editor', () => {
  const { folder, write } = trustedFolder({ 'model.py': MODEL, 'helper.py': 'NAME = "own"\n', 'a.syncline': TEXT });
  const uriOf = (name: string): string => pathToFileURL(path.join(folder, name)).href;

  it('is checked while Python loads, and again when a module that it imports changes', async () => {
    const server = startServer(['--stdio']);
    const uri = uriOf('a.syncline');
    const finds = async (code: string): Promise<Diagnostic[]> => {
      type Published = { diagnostics: Diagnostic[] };
      const has = ({ diagnostics }: Published): boolean => diagnostics.some((one) => one.code === code);
      return ((await server.notification('textDocument/publishDiagnostics', has)) as Published).diagnostics;
    };
    const type = (text: string, version: number): void =>
      server.notify('textDocument/didChange', { textDocument: { uri, version }, contentChanges: [{ text }] });
    try {
      const workspaceFolders = [{ uri: uriOf(''), name: 'folder' }];
      await server.request('initialize', {
        capabilities: {},
        workspaceFolders,
        initializationOptions: { trusted: true },
      });
      server.notify('initialized', {});
      server.notify('textDocument/didOpen', { textDocument: { uri, languageId: 'syncline', version: 1, text: TEXT } });
      type(`${TEXT}topology pod = ring(4, bandwidth: 1 s)\n`, 2);
      assert.equal((await finds('unit/mismatch')).length, 1);
      type(TEXT, 3);
      write('go', '');
      assert.match(JSON.stringify(await server.request('syncline/plan', { uri })), /"name":"own".*"nErrors":0/);

      write('helper.py', 'NAME = 1 / 0\n');
      server.notify('workspace/didChangeWatchedFiles', { changes: [{ uri: uriOf('helper.py'), type: 2 }] });
      const [{ message, relatedInformation: [{ location }] = [] }] = await finds('python/model');
      assert.match(String(message), /^ZeroDivisionError/);
      assert.deepEqual([location.uri, location.range.start.line], [uriOf('model.py'), 1]);
    } finally {
      server.child.kill();
      await server.closed;
    }
  });
});
