/**
 * The thread between the checker and the processes of plugins. Checking is synchronous: the checker blocks until this
 * thread has the answer. The thread starts the processes, talks to them, and kills one that exceeds its time limit.
 */
import { type ChildProcess, fork } from 'node:child_process';
import { parentPort, workerData } from 'node:worker_threads';
import type { PluginRef } from '../../api/plugin.ts';
import { errorLineOf } from '../process/error-line.ts';
import { type AnswerSender, sendAnswer } from './blocking-calls.ts';
import type { Call, FromProcess, ToProcess } from './protocol.ts';
import { type Budgets, LOADING } from './time-limits.ts';

export interface BridgeData {
  readonly processPath: string;
  readonly execArgv: readonly string[];
  readonly budgets: Budgets;
  /** Sends answers to calls. */
  readonly answers: AnswerSender;
}

export type ToBridge =
  | { readonly op: 'open'; readonly id: number; readonly ref: PluginRef }
  /** `number` is that of the blocking call. */
  | { readonly op: 'call'; readonly id: number; readonly number: number; readonly call: Call }
  | { readonly op: 'close'; readonly id: number };

/** `cutOff`: its process was killed or has ended. */
export type Reply = Exclude<FromProcess, { op: 'ready' }> & { readonly cutOff?: true };

export interface FromBridge {
  readonly id: number;
  /** The reply to `open`, or a message without a request if a process has ended between calls. */
  readonly reply: Reply;
}

/** Limit for the heap of a plugin process in MB. */
const HEAP = 256;

const { processPath, execArgv, budgets, answers } = workerData as BridgeData;
const processes = new Map<number, (message: ToProcess, budget: number, what: string) => Promise<Reply>>();
const children = new Map<number, ChildProcess>();

parentPort?.on('message', (message: ToBridge) => {
  const { id } = message;
  switch (message.op) {
    case 'open':
      void open(id, message.ref).then((reply) => parentPort?.postMessage({ id, reply } satisfies FromBridge));
      break;
    case 'call': {
      const ask = processes.get(id) ?? (async () => cutOff('its process has ended'));
      void ask({ op: 'call', call: message.call }, budgets.call, 'it').then((reply) =>
        sendAnswer(answers, message.number, reply),
      );
      break;
    }
    case 'close':
      children.get(id)?.kill('SIGKILL');
      children.delete(id);
      processes.delete(id);
  }
});

const cutOff = (message: string): Reply => ({ op: 'fault', fault: { message }, files: [], cutOff: true });

const seconds = (ms: number): string => `${ms / 1000} s`;

async function open(id: number, ref: PluginRef): Promise<Reply> {
  const child = fork(processPath, [], {
    execArgv: [...execArgv, `--max-old-space-size=${HEAP}`],
    serialization: 'advanced',
    // What a plugin prints goes to standard error, which a terminal shows and an editor logs, also while this process
    // waits for an answer.
    stdio: ['ignore', 2, 'pipe', 'ipc'],
  });
  children.set(id, child);
  let stderr = '';
  child.stderr?.setEncoding('utf8').on('data', (text: string) => {
    stderr = (stderr + text).slice(-10_000);
  });
  /** Receives the next message. */
  let waiting: ((message: FromProcess | Reply) => void) | undefined;
  let gone: Reply | undefined;

  const end = (reply: Reply): void => {
    if (gone) return;
    gone = reply;
    child.kill('SIGKILL');
    if (waiting) waiting(reply);
    else if (processes.get(id) === ask) parentPort?.postMessage({ id, reply } satisfies FromBridge);
  };
  const next = (budget: number, what: string): Promise<FromProcess | Reply> =>
    new Promise((resolve) => {
      if (gone) return resolve(gone);
      const timer = setTimeout(() => end(cutOff(`${what} took longer than ${seconds(budget)}`)), budget);
      waiting = (message) => {
        clearTimeout(timer);
        waiting = undefined;
        resolve(message);
      };
    });
  const ask = (message: ToProcess, budget: number, what: string): Promise<Reply> => {
    const reply = next(budget, what) as Promise<Reply>;
    if (!gone) child.send(message);
    return reply;
  };

  child.on('message', (message: FromProcess) => waiting?.(message));
  child.on('error', (error) => end(cutOff(`its process could not be started: ${error.message}`)));
  // `close` comes after `exit`, when standard error has been read to its end.
  child.on('close', (code) => end(cutOff(crashReason(code, stderr))));

  const ready = await next(budgets.start, 'its process');
  if (ready.op !== 'ready') return ready;
  const loaded = await ask({ op: 'load', ref }, budgets.load, LOADING);
  if (loaded.op === 'loaded') processes.set(id, ask);
  else child.kill('SIGKILL');
  return loaded;
}

function crashReason(code: number | null, stderr: string): string {
  if (/heap out of memory|invalid (?:array|table) (?:length|size)|Allocation failed/i.test(stderr)) {
    return `it needs more than ${HEAP} MB of memory`;
  }
  const words = errorLineOf(stderr);
  return words || `it ended its process with exit code ${code}`;
}
