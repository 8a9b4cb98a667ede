/**
 * The thread between the checker and the processes of plugins. Checking is synchronous: the checker blocks while it
 * waits for an answer. This thread owns the processes, and starts one again if a call needs it.
 */
import { parentPort, workerData } from 'node:worker_threads';
import type { PluginRef } from '../../api/plugin.ts';
import { type AnswerSender, sendAnswer } from './blocking-calls.ts';
import type { Call } from './protocol.ts';
import {
  endReply,
  type ProcessOptions,
  type Reply,
  type SupervisedProcess,
  startPluginProcess,
} from './supervised-process.ts';

export interface BridgeData extends ProcessOptions {
  readonly answers: AnswerSender;
}

/** Identifies a process, and says how to start it. `seconds` is its time limit. */
export interface ProcessSpec {
  readonly id: number;
  readonly ref: PluginRef;
  readonly seconds: number;
}

export type BridgeRequest = ProcessSpec &
  ({ readonly op: 'open' | 'close' } | { readonly op: 'call'; readonly call: Call });

/** Each request gets one reply with its number. */
export type ToBridge = BridgeRequest & { readonly number: number };

const { answers, ...options } = workerData as BridgeData;
const processes = new Map<number, SupervisedProcess>();

parentPort?.on('message', async (request: ToBridge) => {
  const reply = await answer(request).catch((error: Error) => endReply(`its process failed: ${error.message}`));
  sendAnswer(answers, request.number, reply);
});

async function answer(request: BridgeRequest): Promise<Reply> {
  switch (request.op) {
    case 'open':
      return processOf(request).loaded;
    case 'call': {
      const reply = await processOf(request).call(request.call);
      return reply.end === 'killed' ? processOf(request).call(request.call) : reply;
    }
    case 'close': {
      const running = processes.get(request.id);
      processes.delete(request.id);
      await running?.close();
      return { op: 'result', value: undefined };
    }
  }
}

function processOf({ id, ref, seconds }: ProcessSpec): SupervisedProcess {
  const known = processes.get(id);
  if (known && !known.hasEnded()) return known;
  const started = startPluginProcess(options, ref, seconds);
  processes.set(id, started);
  return started;
}
