/**
 * The Python of one command. It starts at the first request, and again after a crash. The checker asks it directly.
 * Runs are in other processes and threads, and ask through a local socket, so that PyTorch and the data load only once.
 */

import { createHash, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import { createServer, type Server, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { type TorchCalls, torchValue } from '../../api/torch.ts';
import { UnusableModel } from '../../base/files/unusable-model.ts';
import { atPlace } from '../../base/text/place-in-message.ts';
import { checkpointOptions } from './checkpoint-options.ts';
import { createGradientTimes } from './gradient-times.ts';
import { type PythonFailure, type PythonProcess, type PythonRequest, startPython } from './python-process.ts';
import type { TorchLink, TorchReply } from './torch-link.ts';

export interface TorchHostOptions {
  /** The folder of the bundles. */
  readonly bundles: string;
  /** The interpreter; by default `SYNCLINE_PYTHON`, or else the one on the PATH. */
  readonly python?: string;
  /** What the user has to do to trust a folder; `undefined` if it is trusted. */
  readonly howToTrust: (folder: string) => string | undefined;
  /** How the user selects another interpreter. */
  readonly howToSelect?: string;
  /** Receives what the user's code prints. */
  readonly onOutput: (text: string) => void;
}

export interface DescribedModel {
  /** For the plan. */
  readonly value: string;
  /** The paths of the file and of the modules that it imports from its folder. */
  readonly sources: readonly string[];
  /** A hash of each of these, by its URL. */
  readonly modules: Readonly<Record<string, string>>;
}

export interface TorchHost {
  /** `document` is the URL of the file that names the model. @throws UnusableModel */
  describe(this: void, uri: string, document: string): Promise<DescribedModel>;
  /** For the request of a run. */
  link(): Promise<TorchLink>;
  /** The measured times of the gradients since the last call, as a sentence, if there were any. */
  takeTimes(): string | undefined;
  /** Runs on a device then start at step 0. */
  ignoreCheckpoints(): void;
  /** Ends Python, after the checkpoint of a run on a device. Further requests fail. */
  close(this: void): void;
}

const HOW_TO_SELECT = 'name an interpreter that has it in `SYNCLINE_PYTHON`';
export const HOW_TO_SELECT_IN_EDITOR =
  'select an interpreter that has it, in the Python extension or in the setting `syncline.python`';

export function createTorchHost(options: TorchHostOptions): TorchHost {
  const { bundles, howToTrust, howToSelect = HOW_TO_SELECT, onOutput } = options;
  const python = options.python || process.env.SYNCLINE_PYTHON || (process.platform === 'win32' ? 'python' : 'python3');
  const times = createGradientTimes();
  const sockets = new Set<Socket>();
  let [folder, child, server]: [string?, PythonProcess?, Server?] = [];
  let link: Promise<TorchLink> | undefined;
  let last: Promise<unknown> = Promise.resolve();
  let isClosed = false;
  let isFresh = false;
  let writesCheckpoints = false;

  /** Only this user can open it. */
  function privateFolder(): string {
    if (folder === undefined) process.once('exit', close);
    folder ??= mkdtempSync(path.join(tmpdir(), 'syncline-'));
    return folder;
  }

  /** @throws UnusableModel */
  async function ask(request: PythonRequest): Promise<unknown> {
    refuseUntrusted(request.path, howToTrust);
    const replied = last.then(() => {
      if (isClosed) return { error: { message: 'Python was stopped' } };
      if (!child || child.hasEnded())
        child = startPython({
          python,
          script: path.join(bundles, 'torch-server.py'),
          folder: privateFolder(),
          onOutput,
        });
      return child.ask(request);
    });
    last = replied.catch(() => {});
    const reply = await replied;
    if ('error' in reply) throw errorOf(reply.error, request.path, howToSelect);
    times.note(request, reply.answer);
    return reply.answer;
  }

  async function askForRun(asked: PythonRequest): Promise<unknown> {
    if (asked.name === 'closeDevice') writesCheckpoints = false;
    if (asked.name !== 'resume') return ask(asked);
    const options = checkpointOptions((asked.request as TorchCalls['resume'][0]).name);
    writesCheckpoints = options !== undefined;
    return options ? ask({ ...asked, request: { ...options, isFresh } }) : null;
  }

  function serve(socket: Socket): void {
    sockets.add(socket.unref());
    socket.on('error', () => {}).on('close', () => sockets.delete(socket));
    const answer = async (line: string): Promise<TorchReply> => ({ answer: await askForRun(JSON.parse(line)) });
    createInterface({ input: socket })
      .on('error', () => {})
      .on('line', async (line) => {
        const reply = await answer(line).catch(
          ({ message, hint }: UnusableModel): TorchReply => ({ error: hint ? `${message}; ${hint}` : message }),
        );
        socket.write(`${JSON.stringify(reply)}\n`);
      });
  }

  async function listen(): Promise<TorchLink> {
    const own = privateFolder();
    const address = process.platform === 'win32' ? `\\\\.\\pipe\\syncline-${randomUUID()}` : path.join(own, 'socket');
    server = createServer(serve).listen(address);
    await once(server, 'listening');
    server.unref();
    return { address, vector: path.join(own, 'vector'), bridge: path.join(bundles, 'torch-bridge.cjs') };
  }

  function close(): void {
    if (!isClosed && writesCheckpoints) child?.finish();
    else if (!isClosed) child?.kill();
    isClosed = true;
    server?.close();
    for (const socket of sockets) socket.destroy();
    process.off('exit', close);
    try {
      if (folder) rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
    } catch {
      // Windows keeps a mapped file until its process has ended.
    }
  }

  return {
    async describe(uri, document) {
      const file = refuseUntrustedUse(uri, document, howToTrust);
      const { model, sources } = (await ask({
        path: file,
        name: 'describe',
        request: {},
      })) as TorchCalls['describe'][1];
      return { value: torchValue(model, pathToFileURL(file).href), sources, modules: hashesOf(sources) };
    },
    link: () => {
      link ??= listen();
      return link;
    },
    takeTimes: times.take,
    ignoreCheckpoints() {
      isFresh = true;
    },
    close,
  };
}

/**
 * Returns the path of the model. The file that names it must be trusted too, because it could name any script in a
 * trusted folder. @throws UnusableModel
 */
export function refuseUntrustedUse(uri: string, document: string, howToTrust: TorchHostOptions['howToTrust']): string {
  if (![uri, document].every((one) => one.startsWith('file:'))) {
    const message = 'a PyTorch model and the file that names it must be on a disk';
    throw new UnusableModel('python/unavailable', message, 'save both in a local folder');
  }
  const file = fileURLToPath(uri);
  refuseUntrusted(file, howToTrust, fileURLToPath(document));
  refuseUntrusted(file, howToTrust);
  return file;
}

/** `place` is the file whose folder must be trusted. A link counts as its target. */
function refuseUntrusted(file: string, howToTrust: TorchHostOptions['howToTrust'], place = realpathSync(file)): void {
  const hint = howToTrust(path.dirname(place));
  if (hint === undefined) return;
  const message = `\`${path.basename(file)}\` is code that would run with your rights, and the folder is not trusted`;
  throw new UnusableModel('python/untrusted', message, hint);
}

function errorOf({ message, hint, line, isMissing }: PythonFailure, file: string, howToSelect: string): UnusableModel {
  if (isMissing)
    return new UnusableModel(
      'python/unavailable',
      message,
      `install PyTorch (\`pip install torch\`), or ${howToSelect}`,
    );
  const place = line === undefined ? '' : atPlace({ url: pathToFileURL(file).href, line });
  return new UnusableModel('python/model', `${message}${place}`, hint);
}

const hashesOf = (files: readonly string[]): DescribedModel['modules'] =>
  Object.fromEntries(
    files
      .filter((file) => existsSync(file))
      .map((file) => [pathToFileURL(file).href, createHash('sha256').update(readFileSync(file)).digest('hex')]),
  );
