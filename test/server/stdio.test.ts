import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { CompletionItem, CompletionList, MarkupContent } from 'vscode-languageserver';
import { PLAN_VERSION } from '../../runtime/api/plan.ts';
import { cases } from '../size.ts';
import { type PlainClient, startServer } from './plain-client.ts';

const URI = 'file:///somewhere/pod.syncline';
const TEXT = `topology pod = torus(4, 4, bandwith: 16 GB/s)

experiment sizes {
  allreduce size on pod using ring
  vary size = [1 MiB, 2 MiB]
}
`;

interface Diagnostic {
  readonly code: string;
  readonly range: { readonly start: { readonly line: number; readonly character: number } };
}
interface Published {
  readonly uri: string;
  readonly version?: number;
  readonly diagnostics: readonly Diagnostic[];
}

async function initialized(server: PlainClient, initializationOptions?: object): Promise<Record<string, unknown>> {
  const options = { processId: process.pid, rootUri: null, capabilities: {}, initializationOptions };
  const answer = await server.request('initialize', options);
  server.notify('initialized', {});
  return (answer as { capabilities: Record<string, unknown> }).capabilities;
}

const published = (server: PlainClient, meets: (params: Published) => boolean): Promise<Published> =>
  server.notification('textDocument/publishDiagnostics', meets as (params: never) => boolean);

const at = (line: number, character: number) => ({ textDocument: { uri: URI }, position: { line, character } });

describe('the language server over standard streams', () => {
  const servers: PlainClient[] = [];
  const start = (...args: string[]): PlainClient => {
    const server = startServer(args);
    servers.push(server);
    return server;
  };
  afterEach(() => {
    for (const { child } of servers.splice(0)) child.kill('SIGKILL');
  });

  let shared: PlainClient | undefined;
  /** One server with default options. Each test must use its own URIs, because earlier notifications are kept. */
  async function sharedServer(): Promise<PlainClient> {
    if (!shared) {
      shared = startServer(['--stdio']);
      await initialized(shared);
    }
    return shared;
  }
  after(() => shared?.child.kill('SIGKILL'));

  it('responds with an error to an invalid request', async () => {
    const server = await sharedServer();
    const nowhere = { textDocument: { uri: 'file:///nowhere.syncline' }, position: { line: 0, character: 0 } };
    await assert.rejects(server.request('textDocument/hover', nowhere), /No document found/);
  });

  it('returns code lenses to clients that have the command, with icons only if the client shows them', async () => {
    const text =
      'experiment sizes {\n  allreduce size on ring(4, bandwidth: 1 GB/s) using ring\n  vary size = [1 MiB, 2 MiB]\n}\n';
    const titles = async (options?: object) => {
      const server = options ? start('--stdio') : await sharedServer();
      if (options) await initialized(server, options);
      server.notify('textDocument/didOpen', { textDocument: { uri: URI, languageId: 'syncline', version: 1, text } });
      const lenses = await server.request('textDocument/codeLens', { textDocument: { uri: URI } });
      return (lenses as { command: { title: string } }[]).map(({ command }) => command.title);
    };
    assert.deepEqual(await titles(), ['$(play)\u00a0Run (2 points)']);
    assert.deepEqual(await titles({ commands: [] }), []);
    assert.deepEqual(await titles({ commands: ['syncline.runExperiment'], icons: false }), ['Run (2 points)']);
  });

  it('offers Tune each method as an edit to clients without its command', async () => {
    const server = await sharedServer();
    const uri = 'file:///somewhere/rates.syncline';
    const text = 'experiment e {\n  train quadratic with m for 5 steps\n  vary m = [sgd(0.1), adam(0.1)]\n}\n';
    server.notify('textDocument/didOpen', { textDocument: { uri, languageId: 'syncline', version: 1, text } });
    const at = { line: 2, character: 2 };
    const question = { textDocument: { uri }, range: { start: at, end: at }, context: { diagnostics: [] } };
    assert.match(
      JSON.stringify(await server.request('textDocument/codeAction', question)),
      /Tune each method.*experiment eTuned/,
    );
  });

  it('sends diagnostics under the URI as the editor spelled it', async () => {
    const server = await sharedServer();
    for (const uri of ['file:///C:/runs/a.syncline', 'file:///c%3A/runs/b.syncline', 'file:///C:/runs/c(1).syncline']) {
      server.notify('textDocument/didOpen', { textDocument: { uri, languageId: 'syncline', version: 1, text: TEXT } });
      const found = await published(server, (sent) => decodeURIComponent(sent.uri).endsWith(uri.split('/runs')[1]));
      assert.equal(found.uri, uri);
    }
  });

  it('responds to a completion request directly after a text was opened', async () => {
    // A new server, so that the first request also arrives during its start.
    const server = start('--stdio');
    await initialized(server);
    for (let n = 0; n < cases(20); n++) {
      const uri = `file:///somewhere/new${n}.syncline`;
      server.notify('textDocument/didOpen', {
        textDocument: { uri, languageId: 'syncline', version: 1, text: 'topology pod = \n' },
      });
      const asked = { textDocument: { uri }, position: { line: 0, character: 15 } };
      const { items } = (await server.request('textDocument/completion', asked)) as { items: { label: string }[] };
      assert.ok(items.some(({ label }) => label === 'torus'));
    }
  });

  it('sends the documentation of a completion item on request to an editor that asks for it later', async () => {
    const server = start('--stdio');
    const completion = { completionItem: { resolveSupport: { properties: ['documentation'] } } };
    await server.request('initialize', {
      processId: null,
      rootUri: null,
      capabilities: { textDocument: { completion } },
    });
    server.notify('initialized', {});
    server.notify('textDocument/didOpen', {
      textDocument: { uri: URI, languageId: 'syncline', version: 1, text: TEXT },
    });
    const { items } = (await server.request('textDocument/completion', at(3, 30))) as CompletionList;
    const item = items.find(({ label }) => label === 'multitree') ?? {};
    assert.ok('textEdit' in item && !('documentation' in item));
    const { documentation, ...rest } = (await server.request('completionItem/resolve', item)) as CompletionItem;
    assert.deepEqual(rest, item);
    assert.match((documentation as MarkupContent).value, /multitree\(/);
  });

  it('works with an editor that uses plain JSON-RPC', async () => {
    const server = start('--stdio');
    const capabilities = await initialized(server);
    for (const name of ['completionProvider', 'hoverProvider', 'codeLensProvider', 'documentFormattingProvider']) {
      assert.ok(capabilities[name], name);
    }

    server.notify('textDocument/didOpen', {
      textDocument: { uri: URI, languageId: 'syncline', version: 1, text: TEXT },
    });
    const { diagnostics } = await published(server, ({ uri, diagnostics }) => uri === URI && diagnostics.length > 0);
    const misspelt = diagnostics.find(({ code }) => code === 'name/unknown');
    assert.deepEqual(misspelt?.range.start, { line: 0, character: 27 });
    const refused = (await server.request('syncline/plan', { uri: URI })) as { planned?: unknown; nErrors: number };
    assert.ok(refused.planned === undefined && refused.nErrors > 0);

    const completed = (await server.request('textDocument/completion', at(3, 30))) as
      | { label: string }[]
      | { items: { label: string }[] };
    const items = Array.isArray(completed) ? completed : completed.items;
    assert.ok(items.some(({ label }) => label === 'multitree'));
    const hover = (await server.request('textDocument/hover', at(0, 17))) as { contents: { value: string } };
    assert.match(hover.contents.value, /torus\(dims/);

    server.notify('textDocument/didChange', {
      textDocument: { uri: URI, version: 2 },
      contentChanges: [{ text: TEXT.replace('bandwith', 'bandwidth') }],
    });
    await published(server, ({ uri, version, diagnostics: found }) => {
      return uri === URI && (version === undefined || version >= 2) && found.length === 0;
    });
    const lenses = (await server.request('textDocument/codeLens', { textDocument: { uri: URI } })) as {
      range: { start: { line: number } };
    }[];
    assert.ok(lenses.some(({ range }) => range.start.line === 2));
    const { planned } = (await server.request('syncline/plan', { uri: URI })) as {
      planned: { plan: { version: number; experiments: { name: string }[] } };
    };
    assert.deepEqual(
      [planned.plan.version, planned.plan.experiments.map(({ name }) => name)],
      [PLAN_VERSION, ['sizes']],
    );

    await assert.rejects(server.request('syncline/nothing'), /Unhandled method/);
    assert.equal(await server.request('shutdown'), null);
    server.notify('exit');
    assert.equal(await server.closed, 0);
    assert.equal(server.stderr(), '');
  });

  it('checks a file again when its network file has changed on the disk', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'syncline-'));
    const [uri, data] = ['main.syncline', 'pair.dat'].map((name) => pathToFileURL(join(folder, name)).href);
    const codes = (...expected: string[]) =>
      published(server, (found) => {
        return found.uri === uri && found.diagnostics.map(({ code }) => code).join() === expected.join();
      });
    const server = await sharedServer();
    const text = 'topology pair = fromFile("./pair.dat", bandwidth: 4 GB/s)\n';
    server.notify('textDocument/didOpen', { textDocument: { uri, languageId: 'syncline', version: 1, text } });
    await codes('file/not-found');
    writeFileSync(new URL(data), '{ "ranks": 2, "links": [] }');
    server.notify('workspace/didChangeWatchedFiles', { changes: [{ uri: data, type: 1 }] });
    await codes('topology/disconnected');
    writeFileSync(new URL(data), '{ "ranks": 2, "links": [{ "from": 0, "to": 1 }] }');
    server.notify('workspace/didChangeWatchedFiles', { changes: [{ uri: data, type: 2 }] });
    await codes();
    rmSync(folder, { recursive: true });
  });

  it('watches files outside of the open folders', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'syncline-'));
    const opened = join(folder, 'opened');
    mkdirSync(opened);
    const data = join(folder, 'pair.json');
    const server = start('--stdio');
    const workspaceFolders = [{ uri: pathToFileURL(opened).href, name: 'opened' }];
    await server.request('initialize', { processId: process.pid, rootUri: null, workspaceFolders, capabilities: {} });
    server.notify('initialized', {});
    const uri = pathToFileURL(join(opened, 'main.syncline')).href;
    const codes = (...expected: string[]) =>
      published(server, (found) => {
        return found.uri === uri && found.diagnostics.map(({ code }) => code).join() === expected.join();
      });
    const text = 'topology pair = fromFile("../pair.json", bandwidth: 4 GB/s)\n';
    server.notify('textDocument/didOpen', { textDocument: { uri, languageId: 'syncline', version: 1, text } });
    await codes('file/not-found');
    writeFileSync(data, '{ "ranks": 2, "links": [] }');
    await codes('topology/disconnected');
    rmSync(data);
    await codes('file/not-found');
    rmSync(folder, { recursive: true });
  });

  it('asks the client to watch all files', async () => {
    const server = start('--stdio');
    const capabilities = { workspace: { didChangeWatchedFiles: { dynamicRegistration: true } } };
    await server.request('initialize', { processId: process.pid, rootUri: null, capabilities });
    server.notify('initialized', {});
    const isOfFiles = ({ registrations }: { registrations: readonly { method: string }[] }): boolean =>
      registrations.some(({ method }) => method === 'workspace/didChangeWatchedFiles');
    const { registrations } = (await server.notification('client/registerCapability', isOfFiles)) as {
      registrations: readonly { registerOptions: unknown }[];
    };
    assert.deepEqual(registrations[0].registerOptions, { watchers: [{ globPattern: '**/*' }] });
  });

  it('reads files with other encodings, and reports unreadable ones at their import', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'syncline-'));
    writeFileSync(join(folder, 'old.syncline'), '/* Größe */ let a = 1\n', 'latin1');
    writeFileSync(join(folder, 'wide.syncline'), '\ufefflet n = 4\n', 'utf16le');
    const server = start('--stdio');
    const workspaceFolders = [{ uri: pathToFileURL(folder).href, name: 'folder' }];
    await server.request('initialize', { processId: process.pid, rootUri: null, workspaceFolders, capabilities: {} });
    server.notify('initialized', {});
    const uri = pathToFileURL(join(folder, 'main.syncline')).href;
    const text = 'import "./wide.syncline"\nimport "./old.syncline"\nlet m = 2 * n\n';
    server.notify('textDocument/didOpen', { textDocument: { uri, languageId: 'syncline', version: 1, text } });
    const { diagnostics } = await published(server, (found) => found.uri === uri);
    assert.deepEqual(
      diagnostics.map(({ code, range }) => [code, range.start]),
      [['file/encoding', { line: 1, character: 7 }]],
    );
    rmSync(folder, { recursive: true });
  });

  it('exits with 1 after `exit` without `shutdown`', async () => {
    const server = start('--stdio');
    await initialized(server);
    server.notify('exit');
    assert.equal(await server.closed, 1);
  });

  it('exits when the editor closes the connection', async () => {
    const server = start('--stdio');
    await initialized(server);
    server.child.stdin?.end();
    assert.equal(await server.closed, 1);
  });

  it('prints its usage if the arguments name no connection', async () => {
    const bare = start();
    assert.equal(await bare.closed, 2);
    assert.match(bare.stderr(), /^Usage: syncline-language-server --stdio /);
    assert.equal(await start('--help').closed, 0);
  });
});
