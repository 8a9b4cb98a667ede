/** Runs one experiment, shows its progress, and returns all results up to its end, cancellation or crash. */

import { availableParallelism } from 'node:os';
import { operationOf } from '../runtime/api/operations.ts';
import type { PlannedFile } from '../runtime/api/plan.ts';
import type { PluginRef } from '../runtime/api/plugin.ts';
import type { ExperimentReport, Underway } from '../runtime/api/report.ts';
import type { Origin, RunRecord } from '../runtime/api/run.ts';
import { usesTorch } from '../runtime/api/torch.ts';
import { endedAs } from '../runtime/api/unfinished.ts';
import { inOrderOfRuns } from '../runtime/base/records/in-order.ts';
import { usesPlugins } from '../runtime/host/plugins/uses-plugins.ts';
import { RunCrash, type Runner } from '../runtime/host/process/start-run.ts';
import { createRunTracker } from '../runtime/host/records/run-tracker.ts';
import { asStored } from '../runtime/host/records/stored-records.ts';
import type { Shard } from '../runtime/host/shards/division.ts';
import { createReport } from '../runtime/report/create-report.ts';
import { createBestSoFar } from '../runtime/report/search/best-so-far.ts';
import { describeRunning } from '../runtime/report/unfinished/latest-values.ts';
import { count } from './count.ts';
import type { Environment } from './environment.ts';
import { urlsOf } from './origin-of.ts';
import type { PreparedRun, SkippedClaim } from './prepare-runs.ts';
import { showProgress } from './progress.ts';
import { judgeFewerSeeds } from './quick/fewer-seeds.ts';

export interface RunOneOptions {
  /** Stored with the results. */
  readonly origin?: Origin;
  readonly seed?: number;
  readonly jobs?: number;
  /** Runs all points, including stored ones. */
  readonly fresh?: boolean;
  /** Called as runs finish. */
  readonly onRecord?: (record: RunRecord) => void;
  /** Called with the curves of the trainings in progress. */
  readonly onUnderway?: (underway: Underway) => void;
  /** See `RunRequest`. */
  readonly stopFile?: string;
  /** For a plan that was made with other plugins than those of the environment. */
  readonly plugins?: readonly PluginRef[];
  /** Runs only this part. */
  readonly shard?: Shard;
  /** Delivers records in the order of runs; a long run then delays those after it. */
  readonly inOrder?: boolean;
}

export interface RunOutcome {
  readonly report: ExperimentReport;
  /** Sorted by run. */
  readonly records: readonly RunRecord[];
  readonly skipped: readonly SkippedClaim[];
  readonly end: 'finished' | 'cancelled' | 'crashed';
  /** The reason of a crash, as a sentence. */
  readonly problem?: string;
  /** Whether another try may avoid the crash. */
  readonly isPassing?: boolean;
  /** A sentence with the measured times of PyTorch's gradients, which are not part of the records. */
  readonly measured?: string;
}

export async function runOne(
  { plan: file, places }: PlannedFile,
  prepared: PreparedRun,
  options: RunOneOptions,
  runner: Runner,
  environment: Environment,
): Promise<RunOutcome> {
  const { interrupt, stderr, defaultJobs } = environment;
  const { seed, jobs = defaultJobs } = options;
  const { experiment, claimPlaces, skipped, allSeeds, note } = prepared;
  if (note) stderr.write(`${experiment.name}: ${note}\n`);
  const plan = { ...file, experiments: [experiment] };
  const records: RunRecord[] = [];
  const progress = showProgress(experiment.name, stderr, createBestSoFar(experiment), (run) =>
    describeRunning(run, experiment),
  );
  const tracker = createRunTracker(experiment);
  const { origin, shard } = options;
  const place = file.experiments.findIndex(({ name }) => name === experiment.name);
  const part = shard && { shard: { ...shard, place, skipped, ...(allSeeds !== undefined && { allSeeds }) } };
  const urls = origin ? urlsOf(origin, environment) : [];
  const source = { origin, plan, claimPlaces, bodies: places.bodies, urls };
  const keep = (found: RunRecord): void => {
    const stored = asStored(found, source);
    const record = origin && stored.type === 'header' ? { ...stored, ...part } : stored;
    records.push(record);
    progress.record(record);
    options.onRecord?.(record);
  };
  const onRecord = (record: RunRecord): void => tracker.accept(record).forEach(keep);
  let nAnnounced: number | undefined;
  const announceReuse = (): void => {
    if (!environment.store?.resume?.isContinued || options.fresh || tracker.nReused() === nAnnounced) return;
    nAnnounced = tracker.nReused();
    const reused = `reused ${count(nAnnounced, 'finished run')} of the interrupted command; --fresh runs all again`;
    const none = 'reused nothing: the interrupted command has finished no run with the same inputs';
    stderr.write(`${experiment.name}: ${nAnnounced > 0 ? reused : none}\n`);
  };
  const onUnderway = (underway: Underway): void => {
    if (tracker.nReused() > 0) announceReuse();
    tracker.update(underway.records ?? []);
    progress.underway(underway);
    options.onUnderway?.({ ...underway, records: tracker.current() });
  };
  const refs = options.plugins ?? (usesPlugins(plan, environment.catalog) ? environment.plugins.refs : []);
  const store = environment.store && { ...environment.store, ...(options.fresh && { fresh: true }) };
  const torch = usesTorch(experiment) ? await environment.torch?.link(experiment, options.jobs) : undefined;
  const request = {
    ...{ plan, experiment: experiment.name, seed, jobs, asFinished: !options.inOrder },
    // This process does little during a single run.
    ...(options.jobs === undefined && { cores: availableParallelism() }),
    ...(refs.length > 0 && { plugins: refs }),
    ...(store && { store }),
    ...(shard && { shard }),
    ...(torch && { torch }),
    ...(options.stopFile && { stopFile: options.stopFile }),
  };
  const { end, crash } = await runner
    .run(request, { signal: interrupt, onRecord, onUnderway })
    .then(
      (ended) => ({ end: ended, crash: undefined }),
      (error: unknown) => {
        if (!(error instanceof RunCrash)) throw error;
        return { end: 'crashed' as const, crash: error };
      },
    )
    .finally(progress.end);
  announceReuse();
  if (end !== 'finished') endedAs('cancelled', tracker.current()).forEach(keep);
  const sorted = inOrderOfRuns(records);
  if (crash) stderr.write(`error: ${experiment.name}: ${crash.message}\n`);
  const measured = environment.torch?.takeTimes();
  if (measured) stderr.write(`${experiment.name}: ${measured}\n`);
  const why = crash && { problem: crash.message, isPassing: crash.isPassing || records.length > 0 };
  return { ...judge(prepared, sorted), records: sorted, end, ...why, ...(measured && { measured }) };
}

/** Creates the report, and adds claims that too few seeds leave undecided to the skipped ones. */
export function judge(
  { experiment, claimPlaces, skipped, allSeeds }: PreparedRun,
  records: readonly RunRecord[],
): Pick<RunOutcome, 'report' | 'skipped'> {
  const whole = createReport(experiment, records, claimPlaces);
  const { isRandom } = operationOf(experiment.run);
  const { report, undecided } =
    isRandom && allSeeds !== undefined
      ? judgeFewerSeeds(whole, experiment.repeat, allSeeds)
      : { report: whole, undecided: [] };
  return { report, skipped: [...skipped, ...undecided] };
}
