/** Appends each finished point to `<experiment>.unfinished` in the folder of `--out`, where it survives `kill -9`. */
import { appendFileSync, rmSync } from 'node:fs';
import type { RunRecord } from '../../runtime/api/run.ts';
import { encodeRecord } from '../../runtime/base/records/encode.ts';
import { replaceFile } from '../../runtime/host/files/temporary-files.ts';
import { storedRunsOf } from './stored-runs.ts';

/** ms within which points are written together. */
const INTERVAL = 20;

export interface Journal {
  add(record: RunRecord): void;
  close(): void;
}

/** The file of an earlier attempt stays until this one has a result that it lacks. */
export async function openJournal(file: string): Promise<Journal> {
  const earlier = (await storedRunsOf(file))?.succeeded;
  let waiting = '';
  let state: 'behind' | 'writing' | 'failed' = 'behind';
  let writtenAt = Number.NEGATIVE_INFINITY;
  let timer: NodeJS.Timeout | undefined;

  function write(): void {
    clearTimeout(timer);
    timer = undefined;
    try {
      if (state === 'behind') replaceFile(file, waiting);
      else appendFileSync(file, waiting);
      state = 'writing';
    } catch {
      // The run goes on; writing its results reports the error. A full disk needs the space for them.
      if (state === 'writing') rmSync(file, { force: true });
      state = 'failed';
    }
    waiting = '';
    writtenAt = performance.now();
  }

  return {
    add(record) {
      const isRun = record.type === 'summary' || record.type === 'failure';
      if (state === 'failed' || !(isRun || record.type === 'header')) return;
      waiting += encodeRecord(record);
      if (!isRun || (state === 'behind' && earlier && (earlier.has(record.id) || record.type === 'failure'))) return;
      if (performance.now() - writtenAt >= INTERVAL) write();
      else timer ??= setTimeout(write, INTERVAL);
    },
    close() {
      if (timer) write();
    },
  };
}
