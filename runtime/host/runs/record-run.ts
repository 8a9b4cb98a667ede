/** Writes a run into a store while it runs, and listens for a request to cancel it. */
import { closeSync, rmSync, writeFileSync } from 'node:fs';
import type { Underway } from '../../api/report.ts';
import type { RunRecord } from '../../api/run.ts';
import { encodeRecord } from '../../base/records/encode.ts';
import { type Heartbeat, ownerOf } from './heartbeat.ts';
import type { PastRun } from './past-run.ts';
import { openToAppend, statOf, writePlain } from './plain-files.ts';
import type { ProjectStore } from './project-store.ts';

/** In ms: between writes of records, of curves, and of heartbeats without news. */
const INTERVALS = { records: 100, curves: 400, idle: 2000 };

export interface RunRecorder {
  /** Aborts when another process has cancelled the run. */
  readonly signal: AbortSignal;
  add(record: RunRecord): void;
  update(underway: Underway): void;
  /** `sorted` replaces the records. Returns why the run could not be stored, if so. */
  finish(outcome: Partial<PastRun>, sorted?: readonly RunRecord[]): string | undefined;
}

/** Never throws: a full disk must not end the run. */
export function recordRun(store: ProjectStore, run: PastRun): RunRecorder {
  const { clock } = store;
  const { id } = run;
  const cancelled = new AbortController();
  const owner = ownerOf(process.pid);
  const progress = { done: 0, total: 0 };
  const added: RunRecord[] = [];
  let nWritten = 0;
  let underway: Underway | undefined;
  let hasNews = false;
  let flushedAt = clock.now();
  let beatAt = clock.now();
  let file: number | undefined;
  let problem: string | undefined;

  function attempt(write: () => void): string | undefined {
    try {
      write();
      return undefined;
    } catch (error) {
      return (error as Error).message;
    }
  }

  function flush(): void {
    flushedAt = clock.now();
    // After a failed write, further lines would follow half a line.
    problem ??= attempt(() => {
      file ??= openToAppend(store.fileOf(id, 'jsonl'));
      if (nWritten < added.length) writeFileSync(file, added.slice(nWritten).map(encodeRecord).join(''));
      nWritten = added.length;
    });
  }

  function tick(): void {
    flush();
    if (statOf(store.fileOf(id, 'cancel'))) cancelled.abort();
    if (clock.now() - beatAt < (hasNews ? INTERVALS.curves : INTERVALS.idle)) return;
    beatAt = clock.now();
    hasNews = false;
    const records = underway?.records?.map(encodeRecord).join('') ?? '';
    const heartbeat: Heartbeat = { at: beatAt, owner, progress, underway: underway && { ...underway, records } };
    attempt(() => writePlain(store.fileOf(id, 'live'), JSON.stringify(heartbeat)));
  }

  /** A run in this thread keeps the timer from firing. */
  function onNews(): void {
    hasNews = true;
    if (clock.now() - flushedAt >= INTERVALS.records) tick();
  }

  problem = attempt(() => store.begin(run, process.pid));
  const timer = setInterval(tick, INTERVALS.records).unref();
  return {
    signal: cancelled.signal,
    add(record) {
      added.push(record);
      if (record.type === 'header') progress.total = record.nRuns ?? record.nPoints * record.nRepeats;
      if ((record.type === 'summary' || record.type === 'failure') && !record.isFresh) progress.done++;
      onNews();
    },
    update(latest) {
      underway = latest;
      onNews();
    },
    finish(outcome, sorted = added) {
      clearInterval(timer);
      flush();
      attempt(() => file !== undefined && closeSync(file));
      if (problem !== undefined || sorted.some((record, i) => record !== added[i])) {
        const failure = attempt(() => writePlain(store.fileOf(id, 'jsonl'), sorted.map(encodeRecord).join('')));
        problem &&= failure;
      }
      // Without all of its records, the run counts as interrupted.
      problem ??= attempt(() =>
        store.put({ ...run, ...outcome, seconds: (clock.now() - Date.parse(run.started)) / 1000 }),
      );
      attempt(() => {
        for (const extension of ['live', 'cancel'] as const) rmSync(store.fileOf(id, extension), { force: true });
        store.prune();
      });
      return problem;
    },
  };
}
