/**
 * Executes the runs of an experiment one after the other and yields their records. The caller decides when the next run
 * starts.
 */
import type { Catalog } from '../api/descriptor.ts';
import type { Experiment } from '../api/plan.ts';
import type { RunRecord } from '../api/run.ts';
import { equalRuns } from './equal-runs.ts';
import { createExperimentRun, type ExperimentRunOptions, type RunRecordOfPoint } from './experiment-run.ts';

export interface RunExperimentOptions extends ExperimentRunOptions {
  /** The runs to execute, in this order; all if absent. */
  readonly runsOf?: (nRuns: number) => readonly number[];
}

/**
 * Yields the header, a summary or failure per run, and the end record.
 * @throws AxisValueError before the first record if the grid cannot be created.
 */
export function* runExperiment(
  experiment: Experiment,
  catalog: Catalog,
  { runsOf, ...options }: RunExperimentOptions = {},
): Generator<RunRecord, void, undefined> {
  const run = createExperimentRun(experiment, catalog, options);
  const runs = runsOf?.(run.nRuns) ?? Array.from({ length: run.nRuns }, (_, r) => r);
  const copiesOf = equalRuns(experiment, runs);
  const copied = new Map<number, RunRecordOfPoint>();
  let nFailed = 0;
  yield run.header;
  for (const r of runs) {
    const record = copied.get(r) ?? run.recordAt(r);
    for (const copy of copiesOf.get(r) ?? []) copied.set(copy, run.copyAt(copy, record));
    if (record.type === 'failure') nFailed++;
    yield record;
  }
  yield { ...run.end(nFailed), nSucceeded: runs.length - nFailed };
}
