/** Lets a task of `submit` save its work before its time limit and requeue itself, as long as it makes progress. */
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Environment, ExitCode } from '../../driver/environment.ts';
import type { RunRecord } from '../../runtime/api/run.ts';
import { requeue } from './slurm.ts';

/** Node starts its debugger on SIGUSR1. */
export const WARNING_SIGNAL = 'USR2';

/** A step and its checkpoint must fit in this time. */
const MAX_WARNING_SECONDS = 120;

/** A tenth of a time limit in one of the formats of `sbatch`: M, M:S, H:M:S, D-H, D-H:M, D-H:M:S. */
export function warningSeconds(time = ''): number {
  const [, days, clock] = /^(?:(\d+)-)?(\d+(?::\d+){0,2})$/.exec(time) ?? [];
  const parts = clock?.split(':').map(Number) ?? [];
  const [hours, minutes = 0, seconds = 0] = days !== undefined || parts.length === 3 ? parts : [0, ...parts];
  const limit = ((Number(days ?? 0) * 24 + hours) * 60 + minutes) * 60 + seconds;
  return Math.min(MAX_WARNING_SECONDS, Math.ceil(limit / 10) || MAX_WARNING_SECONDS);
}

/** Runs that have finished, and the position of those on a device. */
type Progress = readonly [nRuns: number, position: number];

/** `run` reports its records, also those that it reuses. Outside of an array job, it just runs. */
export async function withTimeLimit(
  out: string | undefined,
  environment: Environment,
  run: (environment: Environment, onRecord: (record: RunRecord) => void) => Promise<ExitCode>,
): Promise<ExitCode> {
  const { SLURM_ARRAY_JOB_ID: job, SLURM_ARRAY_TASK_ID: index } = process.env;
  if (!job || !index || out === undefined) return run(environment, () => {});
  const { cwd, interrupt, stderr, torch } = environment;
  // The job id of the last task is that of the whole array.
  const task = `${job}_${index}`;
  const file = path.resolve(cwd, out, `.progress-${task}`);
  const [nBefore, positionBefore]: Progress = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : [0, 0];
  const warned = new AbortController();
  let nRuns = 0;
  const onWarning = (): void => {
    const progress: Progress = [nRuns, torch?.position() ?? 0];
    if (nRuns > nBefore || (nRuns === nBefore && progress[1] > positionBefore)) warned.abort(progress);
    else stderr.write('the time limit is near, but the task has saved no new work and is not requeued; raise --time\n');
  };
  process.on(`SIG${WARNING_SIGNAL}`, onWarning);
  const code = await run({ ...environment, interrupt: AbortSignal.any([interrupt, warned.signal]) }, ({ type }) => {
    if (type === 'summary') nRuns++;
  });
  rmSync(file, { force: true });
  if (!warned.signal.aborted || code !== 130) return code;
  await torch?.finish();
  writeFileSync(file, JSON.stringify(warned.signal.reason));
  stderr.write(`the time limit is near; requeuing the task ${task}\n`);
  await requeue(task);
  return code;
}
