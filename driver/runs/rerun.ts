/** Repeats or continues a stored run. Its texts are checked again like any file; its stored plan is never executed. */
import { existsSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { Runner } from '../../runtime/host/process/start-run.ts';
import { recordsIn } from '../../runtime/host/records/read-results.ts';
import { compareRecords } from '../../runtime/host/runs/compare-records.ts';
import { changedPaths, hashesOf, type PastRun } from '../../runtime/host/runs/past-run.ts';
import { readPlain } from '../../runtime/host/runs/plain-files.ts';
import type { ProjectStore } from '../../runtime/host/runs/project-store.ts';
import { filesOf } from '../../runtime/host/runs/run-sources.ts';
import type { RerunMode } from '../../runtime/host/runs/run-task.ts';
import type { TorchHostOptions } from '../../runtime/host/torch/torch-host.ts';
import { chooseExperiments } from '../choose-experiments.ts';
import { type Environment, UsageError } from '../environment.ts';
import { loadFile } from '../load-file.ts';
import { originOf } from '../origin-of.ts';
import { prepareRuns } from '../prepare-runs.ts';
import type { runOne } from '../run-one.ts';
import { withPlugins } from '../with-plugins.ts';
import { usingTorch } from '../with-torch.ts';
import { copyProject, type ProjectCopy } from './project-copy.ts';
import { withPythonSources } from './python-sources.ts';
import { type RecordedOutcome, runRecorded } from './run-recorded.ts';

export interface Rerun {
  readonly store: ProjectStore;
  readonly mode: RerunMode;
  readonly original: PastRun;
  /** The new run; see `newRunLike`. */
  readonly run: PastRun;
  readonly torch?: Partial<TorchHostOptions>;
}

/** @throws UsageError if the texts have an error, or have code and the project is not trusted. */
export async function rerun(request: Rerun, runner: Runner, environment: Environment): Promise<RecordedOutcome> {
  const { store, run, original } = request;
  if (original.isReal || !run.source.startsWith('file:'))
    throw new UsageError(`run ${original.id} was not made from a file of this project`);
  const hasCode = run.modules !== undefined || (run.plugins ?? []).length > 0;
  if (hasCode && !environment.trust.isTrusted(store.root))
    throw new UsageError(
      `run ${original.id} has Python or plugin code; run \`syncline trust\` in \`${store.root}\` to allow it`,
    );
  return runRecorded(store, run, environment, async (execute) => {
    const copy = copyProject(store.root, filesOf(run));
    try {
      const file = path.relative(store.root, fileURLToPath(run.source));
      const inCopy = await withPlugins(environmentIn(copy, request, environment), [], [file]);
      return await usingTorch(
        inCopy,
        (withPython) => runTexts(file, request, execute, runner, withPython),
        request.torch,
      );
    } finally {
      copy.remove();
    }
  });
}

function environmentIn(copy: ProjectCopy, { store, run }: Rerun, environment: Environment): Environment {
  const { trust, plugins } = environment;
  const moved = (url: string): string =>
    url.startsWith('file:') ? pathToFileURL(copy.pathOf(fileURLToPath(url))).href : url;
  const refs = (run.plugins ?? []).map(({ module, from }) => ({ module: moved(module), from: moved(from) }));
  // The texts come from the store, whichever folder they claim to be in.
  const isTrusted = (folder: string): boolean =>
    trust.isTrusted(store.root) && trust.isTrusted(copy.originalOf(folder));
  return {
    ...environment,
    cwd: copy.pathOf(store.root),
    trust: { ...trust, isTrusted },
    plugins: { ...plugins, refs },
  };
}

async function runTexts(
  file: string,
  request: Rerun,
  execute: typeof runOne,
  runner: Runner,
  environment: Environment,
): Promise<RecordedOutcome> {
  const { store, mode, original, run } = request;
  const { set = [], seed, isQuick: quick, experiment } = run;
  const { planned, issues, reducedAxes, inputs: found } = await loadFile(file, environment, set, experiment);
  if (!planned) {
    const error = issues.find(({ severity }) => severity === 'error');
    const folder = path.dirname(fileURLToPath(run.source));
    const missing = Object.keys(hashesOf(original)).find((name) => !existsSync(path.resolve(folder, name)));
    const cause = missing ? `\`${missing}\` is missing` : error?.message;
    throw new UsageError(`the texts of run ${original.id} cannot be run: ${cause}`);
  }
  // Data without a stored text are read as they are today.
  const inputs = run.inputs?.map((input) => found?.find((one) => one.hash && one.path === input.path) ?? input);
  const chosen = chooseExperiments(planned.plan.experiments, experiment, file);
  const [prepared] = prepareRuns(
    planned,
    chosen,
    { quick, isChanged: set.length > 0, reducedAxes },
    environment.catalog,
  );
  const before = recordsIn(store.readRecords(original.id) ?? '', `${original.id}.jsonl`);
  const fresh = mode === 'repeat';
  if (fresh) environment.torch?.ignoreCheckpoints();
  const stopped = readPlain(store.fileOf(original.id, 'stop'))?.split('\n').slice(0, -1) ?? [];
  for (const key of stopped) store.stopPoint(run.id, key);
  const origin = originOf(file, { set, quick }, environment);
  const outcome = await execute(planned, prepared, { origin, seed, fresh }, runner, environment);
  if (!fresh) return { ...outcome, verdict: { inputs, note: `continues run ${original.id}` } };
  if (outcome.end !== 'finished') return outcome;
  const compared = compareRecords(before, outcome.records);
  const repeated = await withPythonSources({ ...run, inputs }, prepared.experiment, file, environment);
  const [changed] = changedPaths(hashesOf(original), hashesOf(repeated));
  const cause = changed ? `; ${changed} has changed` : '';
  const note = `repeats run ${original.id}: ${compared?.text ?? 'it has no results to compare with'}${cause}`;
  return { ...outcome, verdict: { inputs, note, repeats: compared && { id: original.id, isSame: compared.isSame } } };
}
