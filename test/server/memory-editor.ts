/** An editor whose language server is in the same process, with which it exchanges messages as over a pipe, or in one of its own. */
import { spawn } from 'node:child_process';
import { PassThrough, type Readable, type Writable } from 'node:stream';
import { setTimeout } from 'node:timers/promises';
import { EmptyFileSystem, TextDocument } from 'langium';
import { createMessageConnection, StreamMessageReader, StreamMessageWriter } from 'vscode-jsonrpc/node';
import { createConnection, type Diagnostic, type FileEvent, ProposedFeatures } from 'vscode-languageserver/node';
import type { Catalog } from '../../runtime/api/descriptor.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { prepareServer } from '../../server/serve.ts';
import { bundle } from '../bundles.ts';
import { HANG_LIMIT } from '../hang-limit.ts';

export interface MemoryEditor {
  open(text: string, uri?: string): Promise<void>;
  /** Replaces a range of offsets, as a key press does. */
  edit(start: number, end: number, text: string): Promise<void>;
  /** Tells of changes on the disk. */
  filesChanged(changes: readonly FileEvent[]): Promise<void>;
  notify(method: string, params: object): Promise<void>;
  /** Of the open file. */
  request<T = unknown>(method: string, params?: object): Promise<T>;
  text(): string;
  uri(): string;
  positionAt(offset: number): { readonly line: number; readonly character: number };
  /** The newest. */
  diagnostics(): readonly Diagnostic[];
  /** How often the server has sent the diagnostics of an open file. */
  nPublished(): number;
  /** Errors in the log of the editor, and failed requests. */
  readonly errors: string[];
  /** Requests of the server that are refused. */
  readonly refused: Set<string>;
  close(): void;
}

export const CAPABILITIES = {
  workspace: { configuration: true, didChangeConfiguration: { dynamicRegistration: true }, textDocumentContent: {} },
};

export async function startMemoryEditor(
  { catalog = builtinCatalog, capabilities = CAPABILITIES }: { catalog?: Catalog; capabilities?: object } = {},
  refused = new Set<string>(),
): Promise<MemoryEditor> {
  const [up, down] = [new PassThrough(), new PassThrough()];
  prepareServer({
    connection: createConnection(ProposedFeatures.all, new StreamMessageReader(up), new StreamMessageWriter(down)),
    files: EmptyFileSystem.fileSystemProvider(),
    catalogs: () => catalog,
    refsOf: () => [],
    nWorkers: 2,
  }).start();
  return connected(down, up, capabilities, refused);
}

/** `options` are those of Node. */
export async function startProcessEditor(
  options: readonly string[],
  env: NodeJS.ProcessEnv,
  capabilities: object = CAPABILITIES,
): Promise<MemoryEditor> {
  const args = [...options, bundle('server.cjs'), '--stdio'];
  const child = spawn(process.execPath, args, { stdio: ['pipe', 'pipe', 'inherit'], env: { ...process.env, ...env } });
  const editor = await connected(child.stdout, child.stdin, capabilities, new Set());
  return {
    ...editor,
    close: () => {
      editor.close();
      child.kill();
    },
  };
}

async function connected(
  input: Readable,
  output: Writable,
  capabilities: object,
  refused: Set<string>,
): Promise<MemoryEditor> {
  const client = createMessageConnection(new StreamMessageReader(input), new StreamMessageWriter(output));
  const errors: string[] = [];
  let found: readonly Diagnostic[] = [];
  let text = '';
  let uri = '';
  let version = 0;
  let nFiles = 0;
  let nPublished = 0;
  client.onRequest((method, params) => {
    if (refused.has(method)) throw new Error(`this editor has no ${method}`);
    const { items } = (params ?? {}) as { readonly items?: readonly unknown[] };
    return items ? items.map(() => ({})) : null;
  });
  client.onNotification('window/logMessage', ({ type, message }: { type: number; message: string }) => {
    if (type === 1) errors.push(message);
  });
  client.onNotification('textDocument/publishDiagnostics', (sent: { uri: string; diagnostics: Diagnostic[] }) => {
    if (sent.uri !== uri) return;
    found = sent.diagnostics;
    nPublished++;
  });
  client.listen();
  await client.sendRequest('initialize', { processId: null, rootUri: null, capabilities });
  await client.sendNotification('initialized', {});

  // As the server counts lines, for which a lone \r is a line break too.
  const positionAt = (offset: number) => TextDocument.create(uri, 'syncline', version, text).positionAt(offset);
  return {
    async open(opened, address = `file:///memory/${nFiles++}.syncline`) {
      if (uri !== '') await client.sendNotification('textDocument/didClose', { textDocument: { uri } });
      uri = address;
      [text, version, found] = [opened, 1, []];
      await client.sendNotification('textDocument/didOpen', {
        textDocument: { uri, languageId: 'syncline', version, text },
      });
    },
    async edit(start, end, inserted) {
      const range = { start: positionAt(start), end: positionAt(end) };
      text = text.slice(0, start) + inserted + text.slice(end);
      const textDocument = { uri, version: ++version };
      await client.sendNotification('textDocument/didChange', {
        textDocument,
        contentChanges: [{ range, text: inserted }],
      });
    },
    filesChanged: (changes) => client.sendNotification('workspace/didChangeWatchedFiles', { changes }),
    notify: (method, params) => client.sendNotification(method, params),
    async request<T>(method: string, params: object = {}) {
      try {
        const answer = client.sendRequest<T>(method, { textDocument: { uri }, ...params });
        const late = setTimeout(HANG_LIMIT, undefined, { ref: false }).then(() => {
          throw new Error(`no answer after ${HANG_LIMIT / 1000} s`);
        });
        return await Promise.race([answer, late]);
      } catch (error) {
        // The reason for a refused rename is an answer.
        if (!String(error).includes('cannot be renamed: ')) errors.push(`${method}: ${error}`);
        throw error;
      }
    },
    text: () => text,
    uri: () => uri,
    positionAt,
    diagnostics: () => found,
    nPublished: () => nPublished,
    errors,
    refused,
    close: () => client.dispose(),
  };
}
