/** The scripts of the two Slurm jobs: an array with a task per shard, and a job that merges the shards. */
import { UsageError } from '../../driver/environment.ts';
import { formatRanges } from '../print/format-ranges.ts';

export interface SiteOptions {
  /** Cores per task. */
  readonly cpus: number;
  /** Passed to `sbatch`; by default the settings of the cluster. */
  readonly time?: string;
  readonly memory?: string;
  readonly partition?: string;
  readonly account?: string;
  /** Limit of simultaneous tasks; by default that of the cluster. */
  readonly atOnce?: number;
}

export interface JobOptions extends SiteOptions {
  readonly name: string;
  /** Absolute path for logs. */
  readonly folder: string;
  readonly cwd: string;
}

/** `command` is a list of words; the number of the task is added as `--shard`. */
export function arrayScript(
  { cpus, atOnce, ...job }: JobOptions,
  {
    tasks,
    count,
    command,
  }: { readonly tasks: readonly number[]; readonly count: number; readonly command: readonly string[] },
): string {
  const limit = atOnce === undefined ? '' : `%${atOnce}`;
  return script(
    job,
    'task.%A_%a.log',
    [`--array=${formatRanges(tasks)}${limit}`, `--cpus-per-task=${cpus}`],
    // Slurm ends a job with its script. A shell would end at SIGTERM, before the run has written its checkpoint.
    ['exec', ...command.map(quoted), `--shard "$SLURM_ARRAY_TASK_ID/${count}"`, '--jobs "${SLURM_CPUS_PER_TASK:-1}"'],
  );
}

export function mergeScript({ cpus: _, atOnce: __, ...job }: JobOptions, command: readonly string[]): string {
  // Not 75: some clusters restart such jobs, and waiting does not add missing shards.
  const words = [...command.map(quoted), '|| exit 1'];
  return script({ ...job, name: `${job.name}-merge` }, 'merge.%j.log', ['--cpus-per-task=1'], words);
}

/** The log is appended to when a task runs again. */
function script(
  { name, folder, cwd, time, memory, partition, account }: Omit<JobOptions, 'cpus' | 'atOnce'>,
  log: string,
  own: readonly string[],
  words: readonly string[],
): string {
  const options = [
    `--job-name=${inOption(name)}`,
    ...own,
    ...(time ? [`--time=${inOption(time)}`] : []),
    ...(memory ? [`--mem=${inOption(memory)}`] : []),
    ...(partition ? [`--partition=${inOption(partition)}`] : []),
    ...(account ? [`--account=${inOption(account)}`] : []),
    '--requeue',
    '--open-mode=append',
    `--output=${inOption(`${folder.replaceAll('%', '%%')}/${log}`)}`,
  ];
  return [
    '#!/bin/sh',
    ...options.map((option) => `#SBATCH ${option}`),
    `cd ${quoted(cwd)} || exit 75`,
    words.join(' '),
    '',
  ].join('\n');
}

const PLAIN = /^[\w@%+=:,./-]+$/;

/** Quotes a word for the shell if necessary. */
export const quoted = (word: string): string => (PLAIN.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);

/** Quotes a value for `#SBATCH` lines, which have no escapes. */
function inOption(text: string): string {
  if (/["\n\\]/.test(text))
    throw new UsageError(`Slurm does not accept paths with quotes, backslashes or line breaks: \`${text}\``);
  return PLAIN.test(text) ? text : `"${text}"`;
}
