/** Starts the language server in a worker and gives it the files of the examples. */
import { LSPClient, languageServerExtensions, type Transport } from '@codemirror/lsp-client';
import DOMPurify from 'dompurify';
import { type Entry, FILE_REQUEST, FOLDER_REQUEST } from '../browser/file-requests.ts';
import type { Task } from '../browser/tasks.ts';
import type { PlannedFile, StoppedExperiment } from '../runtime/api/plan.ts';
import { FADED_TEXT, showDiagnostics } from './diagnostics.ts';
import { synclineLanguage } from './highlight.ts';
import { JOBS, startWorker } from './workers.ts';

export const RUN_COMMAND = 'syncline.runExperiment';
export const NETWORK_COMMAND = 'syncline.showNetwork';

/** Answer to `syncline/plan`. */
export interface PlanReply {
  /** The experiments that no error affects; absent if errors leave none. */
  readonly planned?: PlannedFile;
  readonly stopped?: readonly StoppedExperiment[];
  readonly nErrors: number;
}

/** ms; the first answer can take seconds on a slow machine. */
const TIMEOUT = 60_000;
const ROOT = 'file:///';

/** All texts are in one folder with the examples and the files that these use. */
export const uriOf = (file: string): string => `${ROOT}${file}`;

/** `files` are the paths that the server may read. */
export function startLanguage(files: readonly string[]): LSPClient {
  const client = new LSPClient({
    timeout: TIMEOUT,
    initializationOptions: { commands: [RUN_COMMAND, NETWORK_COMMAND], icons: false },
    // Hovers show comments of the text as Markdown, and shared texts are untrusted.
    sanitizeHTML: (html) => DOMPurify.sanitize(html),
    highlightLanguage: () => synclineLanguage,
    notificationHandlers: { 'textDocument/publishDiagnostics': showDiagnostics },
    extensions: [...languageServerExtensions(), FADED_TEXT],
  });
  return client.connect(connect(files));
}

interface Message {
  readonly id?: number;
  readonly method?: string;
  readonly params?: { readonly uri: string };
}

/** Answers file requests of the server; all other messages go to the editor. */
function connect(files: readonly string[]): Transport {
  const worker = startWorker();
  const handlers = new Set<(message: string) => void>();
  worker.postMessage({ task: 'language', nWorkers: JOBS } satisfies Task);
  worker.addEventListener('message', async ({ data }: MessageEvent<Message>) => {
    const { id, method, params } = data;
    if (params && (method === FILE_REQUEST || method === FOLDER_REQUEST)) {
      const result = method === FILE_REQUEST ? await read(params.uri, files) : list(params.uri, files);
      worker.postMessage({ jsonrpc: '2.0', id, result });
      return;
    }
    const text = JSON.stringify(data);
    for (const handle of handlers) handle(text);
  });
  return {
    send: (message) => worker.postMessage(JSON.parse(message)),
    subscribe: (handle) => void handlers.add(handle),
    unsubscribe: (handle) => void handlers.delete(handle),
  };
}

async function read(uri: string, files: readonly string[]): Promise<Uint8Array | null> {
  const file = decodeURI(uri.slice(ROOT.length));
  if (!files.includes(file)) return null;
  const reply = await fetch(`examples/${file}`);
  return reply.ok ? new Uint8Array(await reply.arrayBuffer()) : null;
}

function list(uri: string, files: readonly string[]): Entry[] | null {
  const folder = decodeURI(uri.slice(ROOT.length)).replace(/(?<=[^/])$/, '/');
  const inside = files.filter((file) => file.startsWith(folder)).map((file) => file.slice(folder.length));
  if (inside.length === 0) return null;
  const names = new Set(inside.map((path) => path.replace(/\/.*/, '/')));
  return [...names].map((name) => ({ uri: uriOf(folder + name.replace(/\/$/, '')), isFolder: name.endsWith('/') }));
}
