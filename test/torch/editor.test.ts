/** The language server with a real PyTorch. */
import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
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

describe('a folder with PyTorch models in the editor', () => {
  const marking = (name: string): string => `open("${name}.marker", "w").close()\nraise ValueError("${name} ran")\n`;
  const training = (problem: string): string =>
    `experiment a {\n  train ${problem} with sgd(lr: rate) for 2 steps\n  expect own > 0\n}\n`;
  const RATE = 'let rate = 0.1\n';
  const IMPORTS_RATE = 'import "./rate.syncline"\n';
  const OPENED = `import "./library.syncline"\n${RATE}${training('shared')}`;
  const { folder } = trustedFolder({
    ...Object.fromEntries(['closed', 'imported', 'run'].map((name) => [`${name}.py`, marking(name)])),
    'rate.syncline': RATE,
    'closed.syncline': IMPORTS_RATE + training('fromTorch("./closed.py")'),
    'run.syncline': IMPORTS_RATE + training('fromTorch("./run.py")'),
    'library.syncline': 'problem shared = fromTorch("./imported.py")\n',
    'opened.syncline': OPENED,
  });
  const uriOf = (name: string): string => pathToFileURL(path.join(folder, name)).href;

  it('runs only the Python of files that are open, imported by an open file, or run', async () => {
    const server = startServer(['--stdio']);
    const open = (name: string, text: string): void =>
      server.notify('textDocument/didOpen', {
        textDocument: { uri: uriOf(name), languageId: 'syncline', version: 1, text },
      });
    // A plan waits for all Python processes that have started.
    const markersAfterPlanOf = async (name: string): Promise<string[]> => {
      await server.request('syncline/plan', { uri: uriOf(name) });
      return readdirSync(folder)
        .filter((file) => file.endsWith('.marker'))
        .sort();
    };
    try {
      const workspaceFolders = [{ uri: uriOf(''), name: 'folder' }];
      await server.request('initialize', {
        capabilities: {},
        workspaceFolders,
        initializationOptions: { trusted: true },
      });
      server.notify('initialized', {});
      open('rate.syncline', RATE);
      const isClosed = ({ uri }: { uri: string }): boolean => uri === uriOf('closed.syncline');
      const published: { diagnostics: Diagnostic[] } = await server.notification(
        'textDocument/publishDiagnostics',
        isClosed,
      );
      assert.deepEqual(published.diagnostics, []);
      // A rename checks all files that it changes.
      const rename = {
        textDocument: { uri: uriOf('rate.syncline') },
        position: { line: 0, character: 5 },
        newName: 'eta',
      };
      assert.match(JSON.stringify(await server.request('textDocument/rename', rename)), /closed\.syncline/);
      assert.deepEqual(await markersAfterPlanOf('rate.syncline'), []);
      open('opened.syncline', OPENED);
      assert.deepEqual(await markersAfterPlanOf('rate.syncline'), ['imported.marker']);
      assert.deepEqual(await markersAfterPlanOf('run.syncline'), ['imported.marker', 'run.marker']);
    } finally {
      server.child.kill();
      await server.closed;
    }
  });
});
