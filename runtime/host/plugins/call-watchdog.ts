/** Ends worker threads with a plugin call that does not end. The pool replaces them, and loads the plugins again. */
import type { Worker } from 'node:worker_threads';
import { type CallTable, freeSlot, methodKey, type PluginCall, readCallTable } from './call-table.ts';
import { LOADING, MAX_STOPS, type PollClock, pollActiveTime, refusalMessage, timeoutMessage } from './time-limits.ts';

export interface CallWatchdog {
  /** The reason for each method that is no longer called, by its `methodKey`. */
  readonly cutOff: ReadonlyMap<string, string>;
  /** Whether any call has exceeded its limit. */
  hasStopped(): boolean;
  /**
   * The plugin call during which the last thread ended, as a sentence; `undefined` if there was none. Returns it once
   * per thread.
   */
  lastPluginCall(): string | undefined;
  stop(): void;
}

/** `threads` are the active ones. `secondsOf` returns the time limit of a call. */
export function startCallWatchdog(
  table: CallTable,
  threads: () => readonly Pick<Worker, 'threadId' | 'terminate'>[],
  secondsOf: (plugin: string, what: string) => number,
  clock?: PollClock,
): CallWatchdog {
  const cutOff = new Map<string, string>();
  const nStops = new Map<string, number>();
  /** The reason for each thread that was ended here. */
  const stopped = new Map<number, string>();
  /** The call of each thread, and when a poll first found it. */
  const seen = new Map<number, { readonly call: number; readonly since: number }>();
  const left: PluginCall[] = [];

  const reclaimSlotsOfDeadThreads = (): void => {
    const alive = new Set(threads().map(({ threadId }) => threadId));
    for (const call of readCallTable(table)) {
      if (alive.has(call.owner)) continue;
      freeSlot(table, call.slot);
      if (call.isInside) left.push(call);
    }
  };
  const stopThread = ({ owner, plugin, what }: PluginCall, seconds: number): void => {
    const method = methodKey(plugin, what);
    const count = (nStops.get(method) ?? 0) + 1;
    nStops.set(method, count);
    stopped.set(owner, timeoutMessage(what, seconds));
    if (what === LOADING) cutOff.set(method, timeoutMessage(what, seconds));
    else if (count >= MAX_STOPS) cutOff.set(method, refusalMessage(seconds));
    void threads()
      .find(({ threadId }) => threadId === owner)
      ?.terminate();
  };
  const poll = (now: number): void => {
    reclaimSlotsOfDeadThreads();
    for (const current of readCallTable(table)) {
      const { owner, call, isInside, plugin, what } = current;
      if (!isInside || stopped.has(owner)) continue;
      const before = seen.get(owner);
      const seconds = secondsOf(plugin, what);
      if (before?.call !== call) seen.set(owner, { call, since: now });
      else if (now - before.since > seconds) stopThread(current, seconds);
    }
  };
  return {
    cutOff,
    hasStopped: () => stopped.size > 0,
    lastPluginCall() {
      reclaimSlotsOfDeadThreads();
      const call = left.shift();
      if (!call) return undefined;
      const why = stopped.get(call.owner) ?? `${call.what} ended the thread, or needed more memory than it has`;
      return `plugin \`${call.plugin}\`: ${why}`;
    },
    stop: pollActiveTime(poll, clock),
  };
}
