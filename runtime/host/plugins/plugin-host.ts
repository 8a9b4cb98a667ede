/**
 * Plugins for checks of files, each in its own process. Their kinds have ordinary descriptors, whose functions send a
 * request to that process and block until the answer or the time limit. Errors are PluginFaults.
 */

import type { Worker } from 'node:worker_threads';
import type { AnyDescriptor } from '../../api/descriptor.ts';
import type { FunctionDescriptor } from '../../api/function.ts';
import type { PluginRef } from '../../api/plugin.ts';
import { checkDescriptor } from '../../sdk/validation/check-descriptor.ts';
import { checkFunction } from '../../sdk/validation/check-function.ts';
import type { PluginContent } from '../../sdk/validation/check-plugin.ts';
import { guarded, guardedFunction } from '../../sdk/validation/guard.ts';
import { type FaultData, PluginFault } from '../../sdk/validation/plugin-fault.ts';
import { createBlockingCalls } from './blocking-calls.ts';
import type { BridgeData, FromBridge, Reply, ToBridge } from './bridge.ts';
import { isDebugged } from './is-debugged.ts';
import { startThread } from './plugin-paths.ts';
import { type Call, type KindData, packed } from './protocol.ts';
import { type Budgets, budgetsOf, PLUGIN_SECONDS } from './time-limits.ts';
import { transitOf } from './transit.ts';

export interface PluginHostOptions {
  /** Files of the bridge and of the plugin processes: beside the bundle, or the sources under tsx. */
  readonly bridgePath: string;
  readonly processPath: string;
  /** Options of the runtime for thread and processes. */
  readonly execArgv?: readonly string[];
  /** By default, the limits of commands and runs. */
  readonly budgets?: Partial<Budgets>;
  /** Called when a loaded plugin has been stopped. */
  readonly onCutOff?: (ref: PluginRef, fault: FaultData) => void;
}

export interface OpenPlugin {
  /** Absent if the plugin could not be loaded. */
  readonly kinds?: readonly AnyDescriptor[];
  readonly functions?: readonly FunctionDescriptor[];
  readonly fault?: FaultData;
  /** URLs of its files. */
  readonly files: readonly string[];
  /** URLs of the files that it has loaded from installed packages. They are not watched. */
  readonly packageFiles?: readonly string[];
  close(): void;
}

export interface PluginHost {
  /** Never rejects. */
  open(ref: PluginRef): Promise<OpenPlugin>;
  dispose(): void;
}

/** A day. */
const UNLIMITED = budgetsOf(86_400);
/** ms beyond the time limit, for the bridge thread. */
const SLACK = 5_000;
/** Number of cached answers per plugin. Functions are often called again with the same values. */
const KEPT_ANSWERS = 2_000;

export function createPluginHost(options: PluginHostOptions): PluginHost {
  const budgets = isDebugged() ? UNLIMITED : { ...budgetsOf(PLUGIN_SECONDS), ...options.budgets };
  const refs = new WeakMap<AnyDescriptor, PluginRef>();
  const waiting = new Map<number, (reply: Reply) => void>();
  const cutOffs = new Map<number, { readonly ref: PluginRef; fault?: FaultData }>();
  let bridge: Bridge | undefined;
  let nOpened = 0;

  const onMessage = ({ id, reply }: FromBridge): void => {
    const opened = waiting.get(id);
    waiting.delete(id);
    if (waiting.size === 0) bridge?.worker.unref();
    if (opened) opened(reply);
    else if (reply.op === 'fault') noteCutOff(id, reply.fault);
  };
  const noteCutOff = (id: number, fault: FaultData): void => {
    const plugin = cutOffs.get(id);
    if (!plugin || plugin.fault) return;
    plugin.fault = fault;
    options.onCutOff?.(plugin.ref, fault);
  };

  /** The kinds and functions of a plugin, which call its process. */
  const contentOf = (id: number, ref: PluginRef, described: Extract<Reply, { op: 'loaded' }>): PluginContent => {
    const known = new Map<string, unknown>();
    const ask = (kind: AnyDescriptor | FunctionDescriptor, fn: string, args: readonly unknown[]): unknown => {
      const gone = cutOffs.get(id)?.fault;
      if (gone)
        throw new PluginFault(`the plugin was stopped: ${gone.message}`, {
          hint: 'the plugin is reloaded when its file changes',
        });
      const sent = packed(args, (inner) => refs.get(inner)) as unknown[];
      const key = JSON.stringify([kind.category, kind.name, fn, sent], exact);
      if (known.has(key)) return known.get(key);
      const call = { category: kind.category, kind: kind.name, fn, args: sent };
      const reply = (bridge as Bridge).call(id, call);
      if (reply.op === 'fault') {
        if (reply.cutOff) noteCutOff(id, reply.fault);
        throw new PluginFault(reply.fault.message, reply.fault);
      }
      const answer = transitOf(call).receive(reply.op === 'result' ? reply.value : undefined, args);
      if (known.size >= KEPT_ANSWERS) known.clear();
      known.set(key, answer);
      return answer;
    };
    const remoteOf = ({ data, functions }: KindData): unknown => {
      const remote = { ...data } as unknown as AnyDescriptor;
      const asked = functions.map((fn) => [fn, (...args: unknown[]) => ask(remote, fn, args)]);
      return Object.assign(remote, Object.fromEntries(asked));
    };
    const kinds = described.kinds.map((one) => guarded(checkDescriptor(remoteOf(one)), ref.module));
    for (const kind of kinds) refs.set(kind, ref);
    return {
      kinds,
      functions: described.functions.map((one) => guardedFunction(checkFunction(remoteOf(one)), ref.module)),
    };
  };

  return {
    async open(ref) {
      bridge ??= startBridge(options, budgets, onMessage);
      const id = nOpened++;
      const { worker } = bridge;
      worker.ref();
      const reply = await new Promise<Reply>((resolve) => {
        waiting.set(id, resolve);
        worker.postMessage({ op: 'open', id, ref } satisfies ToBridge);
      });
      const close = (): void => {
        cutOffs.delete(id);
        worker.postMessage({ op: 'close', id } satisfies ToBridge);
      };
      if (reply.op !== 'loaded') {
        const fault = reply.op === 'fault' ? reply.fault : { message: 'it did not respond' };
        return { fault, files: reply.op === 'fault' ? reply.files : [], close };
      }
      cutOffs.set(id, { ref });
      try {
        return { ...contentOf(id, ref, reply), files: reply.files, packageFiles: reply.packageFiles, close };
      } catch (error) {
        if (!(error instanceof PluginFault)) throw error;
        return { fault: error, files: reply.files, close };
      }
    },
    dispose() {
      void bridge?.worker.terminate();
      bridge = undefined;
    },
  };
}

/** Cache keys need infinities and NaN, which JSON does not have. */
const exact = (_: string, value: unknown): unknown =>
  typeof value === 'number' && !Number.isFinite(value) ? String(value) : value;

interface Bridge {
  readonly worker: Worker;
  /** Blocks until there is an answer of the plugin `id`. */
  call(id: number, call: Call): Reply;
}

function startBridge(
  { bridgePath, processPath, execArgv = process.execArgv }: PluginHostOptions,
  budgets: Budgets,
  onMessage: (message: FromBridge) => void,
): Bridge {
  const calls = createBlockingCalls<Reply>();
  const answers = calls.sender;
  const worker = startThread(bridgePath, {
    workerData: { processPath, execArgv, budgets, answers } satisfies BridgeData,
    transferList: [answers.port],
  });
  worker.on('message', onMessage);
  worker.unref();
  const ms = budgets.call + SLACK;
  const late: Reply = {
    op: 'fault',
    fault: { message: `it took longer than ${ms / 1000} s` },
    files: [],
    cutOff: true,
  };
  return {
    worker,
    call: (id, call) =>
      calls.call((number) => worker.postMessage({ op: 'call', id, number, call } satisfies ToBridge), ms) ?? late,
  };
}
