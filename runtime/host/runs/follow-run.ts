/** Follows a run of another process through its files. It polls, because network file systems report no changes. */
import { closeSync, openSync, readSync } from 'node:fs';
import { StringDecoder } from 'node:string_decoder';
import { setTimeout as sleep } from 'node:timers/promises';
import { statOf } from '../files/plain-files.ts';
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
  const records = tail(store.fileOf(id, 'jsonl'), listeners.onText);
  const output = tail(store.fileOf(id, 'log'), listeners.onOutput);
  let seenAt: number | undefined;
  let nMisses = 0;
  try {
    for (;;) {
      const run = store.find(id);
      const heartbeat = store.heartbeatOf(id);
      if (heartbeat?.underway && heartbeat.at !== seenAt)
        listeners.onUnderway?.({ ...heartbeat.underway, records: curvesIn(heartbeat) });
      seenAt = heartbeat?.at;
      nMisses = run?.state === 'interrupted' ? nMisses + 1 : 0;
      const hasEnded = run?.state === 'interrupted' ? nMisses > MAX_MISSES : run?.state !== 'running';
      if (hasEnded || !heartbeat?.isBehind) records.read();
      output.read();
      if (hasEnded) return run;
      await sleep(INTERVAL);
    }
  } finally {
    records.close();
    output.close();
  }
}

/** The file stays open, so that the sorted records, which replace it at the end, do not shift the position. */
function tail(path: string, onText: ((text: string) => void) | undefined) {
  const decoder = new StringDecoder('utf8');
  const buffer = Buffer.allocUnsafe(2 ** 18);
  let file: number | undefined;
  return {
    read(): void {
      if (!onText || (file === undefined && !statOf(path)?.isFile())) return;
      file ??= openSync(path, 'r');
      for (let n = readSync(file, buffer); n > 0; n = readSync(file, buffer))
        onText(decoder.write(buffer.subarray(0, n)));
    },
    close(): void {
      if (file !== undefined) closeSync(file);
    },
  };
}
