/** Calls the commands of Slurm: `sbatch`, `squeue` and `scontrol`. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { TryAgainError, UsageError } from '../../driver/environment.ts';

/** Returns the job id. @throws UsageError if Slurm refuses the job. */
export async function submitScript(file: string, after?: string): Promise<string> {
  // `afterany`, because `afterok` would wait forever if a task failed.
  const options = after === undefined ? [] : [`--dependency=afterany:${after}`];
  const answer = await ask(
    'sbatch',
    ['--parsable', ...options, file],
    after === undefined ? process.env : withoutGpus(process.env),
  );
  return answer.trim().split(';')[0];
}

const withoutGpus = (env: NodeJS.ProcessEnv): NodeJS.ProcessEnv =>
  Object.fromEntries(Object.entries(env).filter(([name]) => !/^SBATCH_.*(GRES|GPU)/.test(name)));

export const requeue = (task: string): Promise<string> => ask('scontrol', ['requeue', task]);

/** Number of tasks by state, such as RUNNING; `undefined` if the job has ended or is unknown. */
export async function statesOf(job: string): Promise<ReadonlyMap<string, number> | undefined> {
  let answer: string;
  try {
    answer = await ask('squeue', ['--noheader', '--array', '--states=all', `--jobs=${job}`, '--format=%T']);
  } catch (error) {
    if (/Invalid job id/.test((error as Error).message)) return undefined;
    throw error;
  }
  const states = new Map<string, number>();
  for (const state of answer.split('\n').filter((line) => line !== '' && !OVER.has(line)))
    states.set(state, (states.get(state) ?? 0) + 1);
  return states.size > 0 ? states : undefined;
}

/** States of jobs that do not run any more. A preempted job that is queued again is pending. */
const OVER = new Set([
  ...['COMPLETED', 'FAILED', 'CANCELLED', 'TIMEOUT', 'NODE_FAIL', 'OUT_OF_MEMORY', 'DEADLINE', 'BOOT_FAIL'],
  ...['PREEMPTED', 'REVOKED', 'LAUNCH_FAILED', 'RECONFIG_FAIL'],
]);

/** Largest number of tasks in an array. */
export async function largestArray(): Promise<number> {
  const config = await ask('scontrol', ['show', 'config']);
  return Math.min(
    ...[...config.matchAll(/\b(?:MaxArraySize|max_array_tasks)\s*=\s*(\d+)/g)].map(([, limit]) => Number(limit)),
  );
}

/** @throws UsageError if Slurm is missing or refuses, TryAgainError if it does not answer. */
async function ask(command: string, args: readonly string[], env = process.env): Promise<string> {
  try {
    return (await promisify(execFile)(command, [...args], { env })).stdout;
  } catch (error) {
    const { code, stderr = '', message } = error as { code?: string | number; stderr?: string; message: string };
    if (code === 'ENOENT')
      throw new UsageError(
        `\`${command}\` was not found: run \`submit --slurm\` on a machine that has the Slurm commands`,
      );
    const reason =
      stderr
        .trim()
        .replace(/^\w+: (?:error: )?/gm, '')
        .split('\n')
        .join('; ') || message;
    if (/contact|connect|timed out|Zero Bytes/i.test(reason))
      throw new TryAgainError(`Slurm does not respond: ${reason}`);
    throw new UsageError(`Slurm reported an error: ${reason}`);
  }
}
