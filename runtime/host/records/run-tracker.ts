/** Combines the records of a runner with its reports of running trainings, which arrive through another pipe. */
import type { Experiment } from '../../api/plan.ts';
import type { RunRecord } from '../../api/run.ts';
import { STOPPED_BY_USER, type UnfinishedRecord } from '../../api/unfinished.ts';

export interface RunTracker {
  /** Returns the records to store for a record of the runner. */
  accept(this: void, record: RunRecord): readonly RunRecord[];
  /** Takes the latest run of each thread. */
  update(runs: readonly UnfinishedRecord[]): void;
  /** The runs of the last update. Those whose record has arrived have `ended`. */
  current(): readonly UnfinishedRecord[];
  /** Number of results that were taken from an interrupted run. */
  nReused(): number;
}

export function createRunTracker({ name, search }: Experiment): RunTracker {
  let latest: readonly UnfinishedRecord[] = [];
  /** The last report of runs without a record, by id. */
  const reported = new Map<string, UnfinishedRecord>();
  const ended = new Set<string>();
  const stopped = new Set<string>();
  /** Runs whose last curve was returned. Stored records, which another window follows, already have these curves. */
  const withCurve = new Set<string>();
  let nReused = 0;
  return {
    accept(record) {
      if (record.type === 'unfinished') {
        stopped.add(record.id);
        return withCurve.has(record.id) ? [] : [record];
      }
      if (record.type !== 'summary' && record.type !== 'failure') return [record];
      const run = reported.get(record.id);
      reported.delete(record.id);
      ended.add(record.id);
      if (record.type === 'summary') {
        if (!record.isReused) return [record];
        nReused++;
        const { isReused: _, ...plain } = record;
        return [plain];
      }
      if (record.code !== STOPPED_BY_USER) return [record];
      stopped.add(record.id);
      // A search has ruled the trial out, and its report must do the same. Elsewhere, a failure would decide claims.
      const failure = search && !record.isFresh ? [record] : [];
      if (!run) return failure;
      withCurve.add(record.id);
      const { left: _, ...curve } = run;
      return [...failure, { ...curve, state: 'stopped' }];
    },
    update(runs) {
      latest = runs.filter(({ experiment }) => experiment === name);
      for (const run of latest) if (!ended.has(run.id)) reported.set(run.id, run);
    },
    current: () =>
      latest.filter(({ id }) => !stopped.has(id)).map((run) => (ended.has(run.id) ? { ...run, state: 'ended' } : run)),
    nReused: () => nReused,
  };
}
