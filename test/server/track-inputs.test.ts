/** The server in a process of its own, with an editor that reports no changes of files. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { createMessageConnection, StreamMessageReader, StreamMessageWriter } from 'vscode-jsonrpc/node';
import type { RunInput } from '../../runtime/api/run-input.ts';
import { bundle } from '../bundles.ts';
import { inFolder } from '../cli/call-cli.ts';
import { until } from '../vscode/harness/until.ts';

const text = 'import "./lib/shared.syncline"\nlet b = a\n';

describe('the inputs of an open document', () => {
  it('are announced when an import in the workspace changes, even if the editor misses that', () =>
    inFolder({ 'main.syncline': text, 'lib/shared.syncline': 'let a = 1\n' }, async ({ path: folder }) => {
      const server = spawn(process.execPath, [bundle('server.cjs'), '--stdio']);
      const editor = createMessageConnection(
        new StreamMessageReader(server.stdout),
        new StreamMessageWriter(server.stdin),
      );
      let isAnnounced = false;
      editor.onNotification('syncline/inputsChanged', () => {
        isAnnounced = true;
      });
      editor.listen();
      try {
        const uri = pathToFileURL(path.join(folder, 'main.syncline')).href;
        const workspaceFolders = [{ uri: pathToFileURL(folder).href, name: 'folder' }];
        await editor.sendRequest('initialize', { capabilities: {}, workspaceFolders });
        await editor.sendNotification('initialized', {});
        const textDocument = { uri, languageId: 'syncline', version: 1, text };
        await editor.sendNotification('textDocument/didOpen', { textDocument });
        const inputs = () => editor.sendRequest<RunInput[]>('syncline/inputs', { uri });
        assert.deepEqual(await inputs(), [{ path: 'lib/shared.syncline', role: 'import', text: 'let a = 1\n' }]);
        await until('the change is announced', () => {
          // Again and again, because polling may begin after the first time.
          if (!isAnnounced) writeFileSync(path.join(folder, 'lib/shared.syncline'), 'let a = 2\n');
          return isAnnounced;
        });
        await until('it has the new text', async () => (await inputs())[0].text === 'let a = 2\n');
      } finally {
        editor.dispose();
        const ended = new Promise((resolve) => server.once('exit', resolve));
        server.kill();
        await ended;
      }
    }));
});
