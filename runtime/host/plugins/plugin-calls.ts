/**
 * The calls of one plugin in checks, and their cached replies. A command waits for each reply. An editor waits briefly:
 * a slower call throws `PendingCall` and continues in the background, and a later check finds its reply in the cache.
 */
import { argumentsKey } from '../../base/expr/arguments-key.ts';
import { PendingCall } from '../../sdk/validation/pending-call.ts';
import { PluginFault } from '../../sdk/validation/plugin-fault.ts';
import type { ProcessSpec } from './bridge.ts';
import type { Call } from './protocol.ts';
import type { Bridge } from './start-bridge.ts';
import type { Reply } from './supervised-process.ts';
import { MAX_STOPS, refusalMessage } from './time-limits.ts';
import type { WaitBudget } from './wait-budget.ts';

/** How an editor follows the calls that it does not wait for. */
export interface BackgroundCalls {
  readonly budget: WaitBudget;
  /** A check goes on without a reply. */
  onPending(): void;
  /** Such checks should be repeated. Never called during a check. */
  onReply(): void;
}

export interface PluginCalls {
  /** @throws PluginFault */
  ask(call: Call): unknown;
  /** A text has changed, so the running calls and the cached replies may no longer be needed. */
  noteEdit(): void;
  /** Ends the processes and their calls. */
  close(): Promise<void>;
}

interface RunningCall {
  readonly key: string;
  readonly process: ProcessSpec;
  isBeforeEdit: boolean;
}

/** A second process answers the other calls while the first one is busy. */
const MAX_PROCESSES = 2;
const MAX_CACHED_BYTES = 64e6;

/** `first` is the process that loads the plugin. */
export function createPluginCalls(
  bridge: Pick<Bridge, 'request' | 'newProcessId'>,
  first: ProcessSpec,
  background?: BackgroundCalls,
): PluginCalls {
  const replies = createReplyCache();
  const idle = [first];
  /** The oldest call comes first. */
  const running = new Set<RunningCall>();
  /** The number of timeouts per method. */
  const nStops = new Map<string, number>();
  let closed: Promise<unknown> | undefined;

  const closeProcess = (process: ProcessSpec) => bridge.request({ ...process, op: 'close' }, 0);

  const waitFor = (call: Call): Reply => {
    if (closed) throw new PluginFault('its process has ended');
    const method = `${call.category} ${call.kind} ${call.fn}`;
    const before = nStops.get(method) ?? 0;
    if (before >= MAX_STOPS) throw new PluginFault(refusalMessage(first.seconds));
    const reply = bridge.request({ ...first, op: 'call', call }, Number.POSITIVE_INFINITY) as Reply;
    if (reply.end === 'timeout') nStops.set(method, before + 1);
    replies.trim();
    return reply;
  };

  const tryBriefly = (call: Call, key: string, { budget, onReply }: BackgroundCalls): Reply | undefined => {
    if (closed || [...running].some((one) => one.key === key)) return undefined;
    // The oldest call always runs to its end, after which a call that was replaced here is made again if it is needed.
    const newest = [...running][MAX_PROCESSES - 1];
    if (newest) {
      if (!newest.isBeforeEdit) return undefined;
      running.delete(newest);
      void closeProcess(newest.process);
    }
    const process = idle.pop() ?? { ...first, id: bridge.newProcessId() };
    const reply = budget((ms) => bridge.request({ ...process, op: 'call', call }, ms));
    if (!(reply instanceof Promise)) {
      idle.push(process);
      return reply;
    }
    const started = { key, process, isBeforeEdit: false };
    running.add(started);
    void reply.then((late) => {
      if (!running.delete(started)) return;
      idle.push(process);
      replies.set(key, late);
      onReply();
    });
    return undefined;
  };

  return {
    ask(call) {
      const key = argumentsKey([call.category, call.kind, call.fn, call.args, call.methods]);
      const reply = replies.get(key) ?? (background ? tryBriefly(call, key, background) : waitFor(call));
      if (!reply) {
        background?.onPending();
        throw new PendingCall();
      }
      replies.set(key, reply);
      if (reply.op === 'fault') throw new PluginFault(reply.fault.message, reply.fault);
      return reply.op === 'result' ? reply.value : undefined;
    },
    noteEdit() {
      for (const call of running) call.isBeforeEdit = true;
      // Only here, because a check that loses replies between its attempts might never end.
      replies.trim();
    },
    async close() {
      closed ??= Promise.all([...idle, ...[...running].map(({ process }) => process)].map(closeProcess));
      running.clear();
      await closed;
    },
  };
}

/** Faults are cached too, so that an endless loop runs once. `trim` drops the replies that were set least recently. */
function createReplyCache() {
  const replies = new Map<string, Reply>();
  let bytes = 0;
  const sizeOf = (key: string, reply: Reply): number => 200 + key.length + ((reply.op === 'result' && reply.size) || 0);
  return {
    get: (key: string): Reply | undefined => replies.get(key),
    set(key: string, reply: Reply): void {
      if (!replies.delete(key)) bytes += sizeOf(key, reply);
      replies.set(key, reply);
    },
    trim(): void {
      for (const [key, reply] of replies) {
        if (bytes <= MAX_CACHED_BYTES) return;
        replies.delete(key);
        bytes -= sizeOf(key, reply);
      }
    },
  };
}
