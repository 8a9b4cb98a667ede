/** Lets the same command continue after an interruption, also with results that the cache does not keep. */
import { existsSync, rmSync } from 'node:fs';
import path from 'node:path';
import type { Environment, ExitCode } from '../../driver/environment.ts';
import { storedRunsOf } from '../../driver/results/stored-runs.ts';
import { endedRun, type RunOutcome } from '../../driver/run-one.ts';
import type { Experiment } from '../../runtime/api/plan.ts';
import { usesTorch } from '../../runtime/api/torch.ts';
import { DEFAULT_LIMIT } from '../../runtime/host/cache/cache-folder.ts';
import { projectKey, resumable, settledBy } from '../../runtime/host/cache/resumable.ts';
import { sha256 } from '../../runtime/host/cache/sha256.ts';
import type { EndedRun } from '../../runtime/host/cache/store-request.ts';

export interface ResumedCommand {
  /** JSON with the arguments that select its runs. */
  readonly args: unknown;
  readonly experiments: readonly Experiment[];
  readonly out: string | undefined;
  readonly fresh: boolean | undefined;
}

/**
 * `run` calls `onEnd` after each experiment. If the cache is off, finished points are kept in a hidden folder in `out` until
 * the command ends.
 */
export async function withResume(
  { args, experiments, out, fresh }: ResumedCommand,
  environment: Environment,
  run: (environment: Environment, onEnd: (outcome: RunOutcome) => void) => Promise<ExitCode>,
): Promise<ExitCode> {
  const { cwd, store: cache } = environment;
  if (fresh) environment.torch?.ignoreCheckpoints();
  const folder = out === undefined ? undefined : path.resolve(cwd, out);
  const command = [args, experiments.map(({ name }) => name)];
  const hidden = folder && !cache && path.join(folder, `.resume-${sha256(JSON.stringify(command)).slice(0, 8)}`);
  const store = hidden ? { folder: hidden, limit: DEFAULT_LIMIT } : cache;
  if (!store || (!folder && !usesTorch(experiments))) return run(environment, () => {});
  // The hidden folder moves with the project, so its results must not depend on where the project is.
  const place =
    folder && hidden
      ? [path.relative(folder, cwd)]
      : [projectKey(experiments, cwd), folder && path.relative(cwd, folder)];
  const resumed = resumable(
    store,
    [...place, command],
    folder !== undefined && (await isInterrupted(folder, experiments)),
  );
  const { forget, settle } = hidden
    ? settledBy(resumed.store, () => rmSync(hidden, { recursive: true, force: true, maxRetries: 3 }))
    : resumed;
  if (fresh) forget();
  const ended: EndedRun[] = [];
  const code = await run({ ...environment, store: resumed.store }, (outcome) =>
    ended.push(endedRun(outcome, experiments)),
  );
  settle(ended);
  return code;
}

async function isInterrupted(folder: string, experiments: readonly Experiment[]): Promise<boolean> {
  for (const { name } of experiments) {
    const place = path.join(folder, name);
    if (existsSync(`${place}.unfinished`) || (await storedRunsOf(`${place}.jsonl`))?.isWhole === false) return true;
  }
  return false;
}
