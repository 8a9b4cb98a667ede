/**
 * Plugins for checks of files, each in its own process. Their kinds have ordinary descriptors, whose functions send a
 * request to that process (`plugin-calls.ts`). Errors are PluginFaults.
 */

import type { AnyDescriptor } from '../../api/descriptor.ts';
import type { FunctionDescriptor } from '../../api/function.ts';
import type { PluginRef } from '../../api/plugin.ts';
import { checkDescriptor } from '../../sdk/validation/check-descriptor.ts';
import { checkFunction } from '../../sdk/validation/check-function.ts';
import type { PluginContent } from '../../sdk/validation/check-plugin.ts';
import { guarded, guardedFunction } from '../../sdk/validation/guard.ts';
import { type FaultData, PluginFault } from '../../sdk/validation/plugin-fault.ts';
import { timeoutOf } from './config.ts';
import { isDebugged } from './is-debugged.ts';
import { type BackgroundCalls, createPluginCalls, type PluginCalls } from './plugin-calls.ts';
import { type Call, type FromProcess, type KindData, packed } from './protocol.ts';
import { type MethodCall, withStubs } from './result-methods.ts';
import { type Bridge, type BridgeOptions, startBridge } from './start-bridge.ts';
import { transitOf } from './transit.ts';

export interface OpenPlugin {
  /** Absent if the plugin could not be loaded. */
  readonly kinds?: readonly AnyDescriptor[];
  readonly functions?: readonly FunctionDescriptor[];
  readonly fault?: FaultData;
  /** URLs of its files. */
  readonly files: readonly string[];
  /** URLs of the files that it has loaded from installed packages. They are not watched. */
  readonly packageFiles?: readonly string[];
  /** Resolves when its processes are gone. */
  close(): Promise<void>;
}

export interface OpenOptions {
  /** Closes the plugin, also while it is being loaded. */
  readonly signal?: AbortSignal;
  /** Without it, every call blocks until its reply. */
  readonly background?: BackgroundCalls;
}

export interface PluginHost {
  /** Never rejects. */
  open(ref: PluginRef, options?: OpenOptions): Promise<OpenPlugin>;
  /** To be called by an editor when a text has changed. */
  noteEdit(): void;
  /** Closes all plugins. */
  dispose(): Promise<void>;
}

export function createPluginHost(options: BridgeOptions): PluginHost {
  const refs = new WeakMap<AnyDescriptor, PluginRef>();
  const opened = new Set<PluginCalls>();
  let bridge: Bridge | undefined;

  /** The kinds and functions of a plugin, which call its process. */
  const contentOf = (
    calls: PluginCalls,
    ref: PluginRef,
    described: Extract<FromProcess, { op: 'loaded' }>,
  ): PluginContent => {
    const ask = (
      kind: AnyDescriptor | FunctionDescriptor,
      fn: string,
      args: readonly unknown[],
      methods: readonly MethodCall[] = [],
    ): unknown => {
      const sent = packed({ args, methods }, (inner) => refs.get(inner)) as Pick<Call, 'args' | 'methods'>;
      const call = { category: kind.category, kind: kind.name, fn, ...sent };
      return transitOf(call).receive(calls.ask(call), args, (method) => ask(kind, fn, args, [...methods, method]));
    };
    const remoteOf = ({ data, functions }: KindData): unknown => {
      const params = withStubs(data.params, (method) => ask(remote, 'params', [], [method]));
      const remote = { ...data, params } as unknown as AnyDescriptor;
      // A generator cannot pause another process, so checks call `build` instead.
      const asked = functions
        .filter((fn) => fn !== 'buildInSlices')
        .map((fn) => [fn, (...args: unknown[]) => ask(remote, fn, args)]);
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
    async open(ref, { signal, background } = {}) {
      bridge ??= startBridge(options);
      const seconds = isDebugged() ? Number.POSITIVE_INFINITY : timeoutOf(ref);
      const first = { id: bridge.newProcessId(), ref, seconds };
      const calls = createPluginCalls(bridge, first, background);
      opened.add(calls);
      const close = async (): Promise<void> => {
        await calls.close();
        opened.delete(calls);
      };
      signal?.addEventListener('abort', close);
      const reply = await bridge.request({ ...first, op: 'open' }, 0);
      if (reply.op !== 'loaded') {
        const fault = reply.op === 'fault' ? reply.fault : { message: 'it did not respond' };
        return { fault, files: reply.op === 'fault' ? reply.files : [], close };
      }
      try {
        return { ...contentOf(calls, ref, reply), files: reply.files, packageFiles: reply.packageFiles, close };
      } catch (error) {
        if (!(error instanceof PluginFault)) throw error;
        return { fault: error, files: reply.files, close };
      }
    },
    noteEdit() {
      for (const calls of opened) calls.noteEdit();
    },
    async dispose() {
      const ending = bridge;
      const closing = [...opened].map((calls) => calls.close());
      bridge = undefined;
      opened.clear();
      // A process that outlives the thread which started it remains a zombie.
      await Promise.all(closing);
      ending?.terminate();
    },
  };
}
