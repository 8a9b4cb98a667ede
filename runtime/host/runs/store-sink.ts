/** Writes the records and the heartbeat of a run into the store of its project, and listens for a request to cancel it. */
import type { Underway } from '../../api/report.ts';
import { encodeRecord } from '../../base/records/encode.ts';
import { statOf, writePlain } from '../files/plain-files.ts';
import { createRecordsFile, errorOf, type RecordsFile } from '../records/records-file.ts';
import type { RunSink } from '../records/run-log.ts';
import { type Heartbeat, ownerOf } from './heartbeat.ts';
import type { ProjectStore } from './project-store.ts';

/** In ms: between checks for a request to cancel, between heartbeats with news, and between those without. */
const INTERVALS = { check: 100, news: 400, idle: 2000 };

export interface StoreSink extends RunSink, Pick<RecordsFile, 'problem'> {
  /** Aborts when another process has cancelled the run. */
  readonly signal: AbortSignal;
  /** Ends the heartbeat of a run whose log does not finish. */
  close(): void;
}

/** To be used between `store.begin` and `store.end`. */
export function createStoreSink(store: ProjectStore, id: string): StoreSink {
  const { clock } = store;
  const file = createRecordsFile(store.fileOf(id, 'jsonl'), clock);
  const cancelled = new AbortController();
  const owner = ownerOf(process.pid);
  const wasBehind = store.heartbeatOf(id)?.isBehind;
  let progress: Heartbeat['progress'];
  let underway: Underway | undefined;
  let hasNews = false;
  let checkedAt = clock.now();
  let beatAt = clock.now();

  function tick(): void {
    checkedAt = clock.now();
    if (statOf(store.fileOf(id, 'cancel'))) cancelled.abort();
    if (clock.now() - beatAt < (hasNews ? INTERVALS.news : INTERVALS.idle)) return;
    beatAt = clock.now();
    hasNews = false;
    file.flush();
    const records = underway?.records?.map(encodeRecord).join('') ?? '';
    const heartbeat: Heartbeat = {
      ...{ at: beatAt, owner, progress },
      underway: underway && { ...underway, records },
      isBehind: file.hasBegun() ? undefined : wasBehind,
    };
    errorOf(() => writePlain(store.fileOf(id, 'live'), JSON.stringify(heartbeat)));
  }

  /** A run in this thread keeps the timer from firing. */
  function onNews(): void {
    hasNews = true;
    if (clock.now() - checkedAt >= INTERVALS.check) tick();
  }

  const timer = setInterval(tick, INTERVALS.check).unref();
  return {
    signal: cancelled.signal,
    problem: file.problem,
    close: () => clearInterval(timer),
    add(records, { done, total }) {
      file.add(records);
      progress = { done, total };
      onNews();
    },
    update(latest) {
      underway = latest;
      onNews();
    },
    finish(sorted) {
      clearInterval(timer);
      file.finish(sorted);
    },
  };
}
