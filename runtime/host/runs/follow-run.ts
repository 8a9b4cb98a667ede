/** Follows a run of another process through its files. It polls, because network file systems report no changes. */
import { setTimeout as sleep } from 'node:timers/promises';
import { tailLines, tailText } from '../files/tail-file.ts';
import { curvesIn } from './heartbeat.ts';
import type { PastRun } from './past-run.ts';
import type { ProjectStore } from './project-store.ts';
import type { RunListeners } from './run-task.ts';

/** ms */
const INTERVAL = 100;
/** After the machine has slept, a live process needs a moment for its next heartbeat. */
const MAX_MISSES = 10;

/** Resolves with the ended run; `undefined` if it is no longer in the store. */
export async function followRun(
  store: ProjectStore,
  id: string,
  listeners: RunListeners = {},
): Promise<PastRun | undefined> {
  const { onText, onOutput } = listeners;
  const readRecords = onText && tailLines(store.fileOf(id, 'jsonl'), onText);
  const readOutput = onOutput && tailText(store.fileOf(id, 'log'), onOutput);
  let seenAt: number | undefined;
  let nMisses = 0;
  for (;;) {
    const run = store.find(id);
    const heartbeat = store.heartbeatOf(id);
    if (heartbeat?.underway && heartbeat.at !== seenAt)
      listeners.onUnderway?.({ ...heartbeat.underway, records: curvesIn(heartbeat) });
    seenAt = heartbeat?.at;
    nMisses = run?.state === 'interrupted' ? nMisses + 1 : 0;
    const hasEnded = run?.state === 'interrupted' ? nMisses > MAX_MISSES : run?.state !== 'running';
    if (hasEnded || !heartbeat?.isBehind) readRecords?.();
    readOutput?.();
    if (hasEnded) return run;
    await sleep(INTERVAL);
  }
}
