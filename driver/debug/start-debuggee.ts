/** Starts the thread of a debugged run, and exchanges messages with it. */
import { MessageChannel, Worker } from 'node:worker_threads';
import type { DebugQueries, FromDebuggee, ToDebuggee } from '../../runtime/api/debug.ts';
import type { DebuggeeData } from '../../runtime/host/threads/debuggee.ts';

export interface Debuggee {
  post(command: ToDebuggee): void;
  /** Rejects with a sentence. */
  ask<N extends keyof DebugQueries>(
    name: N,
    ...args: Parameters<DebugQueries[N]>
  ): Promise<ReturnType<DebugQueries[N]>>;
  stop(): void;
}

export type DebuggeeEvent = Exclude<FromDebuggee, { type: 'answer' }>;

export function startDebuggee(
  script: string,
  { point, plugins, torch }: Pick<DebuggeeData, 'point' | 'plugins' | 'torch'>,
  onEvent: (event: DebuggeeEvent) => void,
): Debuggee {
  const { port1: port, port2 } = new MessageChannel();
  const posted = new Int32Array(new SharedArrayBuffer(4));
  const workerData: DebuggeeData = { point, plugins, torch, port: port2, posted };
  // Standard output belongs to the protocol, so what plugins print goes to the debug console.
  const thread = new Worker(script, { workerData, transferList: [port2], stdout: true, stderr: true });
  const waiting = new Map<number, (answer: Extract<FromDebuggee, { type: 'answer' }>) => void>();
  let nAsked = 0;
  for (const stream of [thread.stdout, thread.stderr]) {
    stream.on('data', (piece) => onEvent({ type: 'output', text: String(piece).trimEnd() }));
  }
  thread.on('error', (error: Error) => onEvent({ type: 'ended', failure: error.message }));
  port.on('message', (message: FromDebuggee) => {
    if (message.type !== 'answer') return onEvent(message);
    waiting.get(message.id)?.(message);
    waiting.delete(message.id);
  });
  const post = (command: ToDebuggee): void => {
    port.postMessage(command);
    Atomics.add(posted, 0, 1);
    Atomics.notify(posted, 0);
  };
  return {
    post,
    ask: (name, ...args) =>
      new Promise((resolve, reject) => {
        const id = nAsked++;
        waiting.set(id, ({ value, error }) =>
          error === undefined ? resolve(value as never) : reject(new Error(error)),
        );
        post({ type: 'query', id, name, args });
      }),
    stop() {
      port.close();
      void thread.terminate();
    },
  };
}
