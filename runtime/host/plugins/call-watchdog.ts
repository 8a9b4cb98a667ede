/** Ends worker threads with a plugin call that does not end, and records the plugin. */
import type { Worker } from 'node:worker_threads';
import { type CallTable, freeSlot, type PluginCall, readCallTable } from './call-table.ts';
import { LOADING, PLUGIN_SECONDS } from './time-limits.ts';

export interface CallWatchdog {
  /** The reason for each stopped plugin. */
  readonly cutOff: ReadonlyMap<string, string>;
  /**
   * The plugin call during which the last thread ended, as a sentence; `undefined` if there was none. Returns it once
   * per thread.
   */
  lastPluginCall(): string | undefined;
  stop(): void;
}

/** ms between two polls. */
const POLL_INTERVAL = 50;

/** `threads` are the active ones. `callSeconds` is the time limit for a single call. A lower one does not apply to loading. */
export function startCallWatchdog(
  table: CallTable,
  threads: () => readonly Worker[],
  callSeconds: number,
): CallWatchdog {
  const cutOff = new Map<string, string>();
  /** Number of polls that have found a thread in the same call. */
  const seen = new Map<number, { readonly call: number; readonly polls: number }>();
  const left: PluginCall[] = [];

  const reclaimSlotsOfDeadThreads = (): void => {
    const alive = new Set(threads().map(({ threadId }) => threadId));
    for (const call of readCallTable(table)) {
      if (alive.has(call.owner)) continue;
      freeSlot(table, call.slot);
      if (call.isInside) left.push(call);
    }
  };
  const poll = (): void => {
    reclaimSlotsOfDeadThreads();
    for (const { owner, call, isInside, plugin, what } of readCallTable(table)) {
      const before = seen.get(owner);
      const polls = before?.call === call ? before.polls + 1 : 0;
      const seconds = what === LOADING ? Math.max(callSeconds, PLUGIN_SECONDS) : callSeconds;
      if (!isInside) seen.delete(owner);
      else if (polls <= Math.ceil((1000 * seconds) / POLL_INTERVAL)) seen.set(owner, { call, polls });
      else {
        cutOff.set(plugin, `${what} took longer than ${seconds} s`);
        void threads()
          .find(({ threadId }) => threadId === owner)
          ?.terminate();
      }
    }
  };
  const timer = setInterval(poll, POLL_INTERVAL);
  timer.unref();
  return {
    cutOff,
    lastPluginCall() {
      reclaimSlotsOfDeadThreads();
      const call = left.shift();
      if (!call) return undefined;
      const why = cutOff.get(call.plugin) ?? `${call.what} ended the thread, or needed more memory than it has`;
      return `plugin \`${call.plugin}\`: ${why}`;
    },
    stop: () => clearInterval(timer),
  };
}
