/** Objects that calls of the library share, so that later calls are faster: the parser, and a process for runs. */
import { Writable } from 'node:stream';
import { createEnvironment } from '../driver/create-environment.ts';
import type { Environment } from '../driver/environment.ts';
import { usingPlugins } from '../driver/with-plugins.ts';
import { usingTorch } from '../driver/with-torch.ts';
import { createRunner, type Runner } from '../runtime/host/process/start-run.ts';

/** Replaces the output streams of the command line, because programs get progress and warnings as values. */
const silence = (): Writable => new Writable({ write: (_piece, _encoding, done) => done() });

let shared: Environment | undefined;
/** Processes that wait for their next run. They do not keep the program alive. */
const idle: Runner[] = [];

export interface Call {
  readonly cwd: string;
  /** The text to check or run; `undefined` for a file. */
  readonly text: string | undefined;
  readonly signal: AbortSignal;
}

/** Loads plugins and models again for each call, because their files may have changed. Their processes end with the call. */
export async function inSession<T>(
  { cwd, text, signal }: Call,
  use: (environment: Environment) => Promise<T>,
): Promise<T> {
  shared ??= createEnvironment(
    {
      stdout: silence(),
      stderr: silence(),
      input: async () => new Uint8Array(),
      cwd,
      colors: false,
      interrupt: signal,
    },
    __dirname,
  );
  const input = async () => new TextEncoder().encode(text);
  return usingPlugins({ ...shared, cwd, interrupt: signal, input }, (environment) =>
    usingTorch(environment, use, { onOutput }),
  );
}

/** What plugins and PyTorch models print, as with the command line. */
export const onOutput = (text: string): void => void process.stderr.write(text);

/** Simultaneous calls use separate processes. One process is kept for the next call. */
export async function borrowRunner<T>({ runnerPath }: Environment, use: (runner: Runner) => Promise<T>): Promise<T> {
  const runner = idle.pop() ?? createRunner({ runnerPath, isBackground: true, onOutput });
  try {
    return await use(runner);
  } finally {
    if (idle.length === 0) idle.push(runner);
    else await runner.close();
  }
}
