/** Runs an experiment as a run of a project's store, which other processes can follow, stop and cancel. */

import type { PlannedFile } from '../../runtime/api/plan.ts';
import { usesTorch } from '../../runtime/api/torch.ts';
import { projectKey, type Resumable, resumable, resumableByKey } from '../../runtime/host/cache/resumable.ts';
import type { Runner } from '../../runtime/host/process/start-run.ts';
import { type PastRun, summaryOf } from '../../runtime/host/runs/past-run.ts';
import type { ProjectStore } from '../../runtime/host/runs/project-store.ts';
import { recordRun } from '../../runtime/host/runs/record-run.ts';
import { versionsOf } from '../../runtime/host/runs/run-sources.ts';
import type { Environment } from '../environment.ts';
import type { PreparedRun } from '../prepare-runs.ts';
import { type RunOneOptions, type RunOutcome, runOne } from '../run-one.ts';
import { withPythonSources } from './python-sources.ts';

const STATES = { finished: 'done', cancelled: 'cancelled', crashed: 'failed' } as const;

/** `verdict` is stored with the run. */
export type RecordedOutcome = RunOutcome & { readonly verdict?: Pick<PastRun, 'repeats' | 'note' | 'inputs'> };

/** Calls `use` with a replacement for `runOne`, to be called once. If `use` throws, the run is stored as failed. */
export async function runRecorded(
  store: ProjectStore,
  run: PastRun,
  { version, stderr }: Environment,
  use: (execute: typeof runOne) => Promise<RecordedOutcome>,
): Promise<RecordedOutcome> {
  let described: PastRun = { ...run, versions: versionsOf(version) };
  const recorder = recordRun(store, described);
  let { note } = run;
  let isSearch = false;

  async function execute(
    planned: PlannedFile,
    prepared: PreparedRun,
    options: RunOneOptions,
    runner: Runner,
    environment: Environment,
  ): Promise<RunOutcome> {
    note ??= prepared.note;
    isSearch = prepared.experiment.search !== undefined;
    const recording: RunOneOptions = {
      ...options,
      stopFile: store.fileOf(run.id, 'stop'),
      onRecord(record) {
        recorder.add(record);
        options.onRecord?.(record);
      },
      onUnderway(underway) {
        recorder.update(underway);
        options.onUnderway?.(underway);
      },
    };
    const interrupt = AbortSignal.any([environment.interrupt, recorder.signal]);
    const resumed = options.fresh ? undefined : resumableOf(run, prepared, environment);
    const cache = resumed?.store ?? environment.store;
    const outcome = await runOne(planned, prepared, recording, runner, { ...environment, interrupt, store: cache });
    if (outcome.end !== 'finished') return outcome;
    if (resumed && outcome.report.failures.length === 0 && !hasIncompleteSibling(store, run)) resumed.forget();
    if (options.origin)
      described = await withPythonSources(described, prepared.experiment, options.origin.file, environment);
    return outcome;
  }

  const outcome = await use(execute).catch((error: Error) => {
    recorder.finish({ state: 'failed', problem: error.message });
    throw error;
  });
  const { end, problem = null, report, records, measured, verdict } = outcome;
  const notes = [note, verdict?.note, measured].filter(Boolean).join(', ');
  const ended = {
    ...described,
    state: STATES[end],
    problem,
    ...summaryOf(report),
    ...verdict,
    note: notes || undefined,
  };
  const why = recorder.finish(ended, isSearch ? undefined : records);
  if (why) stderr.write(`warning: the run was not recorded in the project: ${why}\n`);
  return outcome;
}

/** The key of a command also covers the finished points of its other experiments. */
function hasIncompleteSibling(store: ProjectStore, { resumeKey, experiment }: PastRun): boolean {
  const siblings = resumeKey
    ? store.list().filter((one) => one.resumeKey === resumeKey && one.experiment !== experiment)
    : [];
  const latest = new Map(siblings.toReversed().map((one) => [one.experiment, one]));
  return [...latest.values()].some(({ state, nFailures }) => state !== 'done' || nFailures > 0);
}

/** Keeps the finished points of a PyTorch model until the run has ended, unless its command does so already. */
function resumableOf(
  { resumeKey }: PastRun,
  { experiment }: PreparedRun,
  { store, cwd }: Environment,
): Resumable | undefined {
  if (!store || store.resume) return undefined;
  if (resumeKey) return resumableByKey(store, resumeKey);
  return usesTorch(experiment) ? resumable(store, [projectKey([experiment], cwd), experiment.name]) : undefined;
}
