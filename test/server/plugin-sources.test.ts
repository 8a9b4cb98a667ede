/** The language server leads from the use of a kind to the source of its plugin. */
import assert from 'node:assert/strict';
import { realpathSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Diagnostic, LocationLink } from 'vscode-languageserver';
import { inFolder } from '../cli/call-cli.ts';
import { startServer } from './plain-client.ts';

const PLUGIN = `import { definePlugin } from 'syncline/plugin';
import { defineMachine } from 'syncline/plugin/networks';
import { gpu } from './gpu of x1.ts';

const machine = defineMachine({
  name: 'x1', title: 'Nodes', accelerator: 'x1', gpus: 4, inside: 'switch', bandwidth: 3e11, networkBandwidth: 2e10, sameAs: '', cites: [],
});
export default definePlugin({ apiVersion: 1, kinds: [gpu, machine] });
`;
const GPU = `import { defineAccelerator } from 'syncline/plugin';
export const gpu = defineAccelerator({
  name: 'x1', summary: '', doc: '', cites: [], params: {}, examples: [], time: () => ({ forward: 0, backward: 0 }), update: () => 0,
  gpu(): never {
    throw new Error('no luck');
  },
});
`;
const TEXT = 'experiment e { pretrain llama3_8b with parallel(accelerator: x1) on x1(1) }';

describe('the source of a plugin', () => {
  it('is the definition of its kinds, and the place of its exceptions', () =>
    inFolder(
      { 'x1.ts': PLUGIN, 'gpu of x1.ts': GPU, 'syncline.config.json': '{ "plugins": ["./x1.ts"] }' },
      async (folder) => {
        const uriOf = (name: string): string => pathToFileURL(path.join(realpathSync(folder.path), name)).href;
        const uri = uriOf('a.syncline');
        const server = startServer(['--stdio']);
        try {
          await server.request('initialize', {
            processId: process.pid,
            rootUri: uriOf('.'),
            capabilities: { textDocument: { definition: { linkSupport: true } } },
            initializationOptions: { trusted: true },
          });
          server.notify('initialized', {});
          server.notify('textDocument/didOpen', {
            textDocument: { uri, languageId: 'syncline', version: 1, text: TEXT },
          });
          type Published = { readonly diagnostics: readonly Diagnostic[] };
          const hasFault = ({ diagnostics }: Published): boolean =>
            diagnostics.some(({ code }) => code === 'plugin/fault');
          const { diagnostics }: Published = await server.notification('textDocument/publishDiagnostics', hasFault);
          const location = diagnostics[0].relatedInformation?.[0].location;
          assert.deepEqual(
            [decodeURIComponent(location?.uri ?? '').endsWith('/gpu of x1.ts'), location?.range.start.line],
            [true, 4],
            diagnostics[0].message.toString(),
          );
          const definitionAt = async (character: number) => {
            const links = await server.request('textDocument/definition', {
              textDocument: { uri },
              position: { line: 0, character },
            });
            return (links as LocationLink[]).map(({ targetUri, targetRange }) => [targetUri, targetRange.start.line]);
          };
          assert.deepEqual(await definitionAt(TEXT.indexOf('x1')), [[uriOf('gpu of x1.ts'), 2]]);
          assert.deepEqual(await definitionAt(TEXT.lastIndexOf('x1')), [[uriOf('x1.ts'), 5]]);
        } finally {
          server.child.kill();
        }
      },
    ));
});
