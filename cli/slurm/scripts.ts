/** The scripts of the two Slurm jobs: an array with a task per shard, and a job that merges the shards. */
import { UsageError } from '../../driver/environment.ts';
import { formatRanges } from '../print/format-ranges.ts';
import { WARNING_SIGNAL, warningSeconds } from './time-limit.ts';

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
  /** GPUs per task. */
  readonly gpus?: number;
  /** Further options, such as `--qos=long`. */
  readonly sbatch?: readonly string[];
}

export interface JobOptions extends SiteOptions {
  readonly name: string;
  /** Absolute path for logs. */
  readonly folder: string;
  readonly cwd: string;
}

/** `command` is a list of words; the number of the task is added as `--shard`. */
export function arrayScript(
  { cpus, atOnce, gpus = 0, ...job }: JobOptions,
  {
    tasks,
    count,
    command,
  }: { readonly tasks: readonly number[]; readonly count: number; readonly command: readonly string[] },
): string {
  const limit = atOnce === undefined ? '' : `%${atOnce}`;
  const namesGpus = job.sbatch?.some((option) => /^(--gres[= ].*gpu|--gpus|-G)/.test(option));
  // With GPUs, their number decides how many points run at once.
  const jobs = gpus > 0 ? [] : ['--jobs "${SLURM_CPUS_PER_TASK:-1}"'];
  return script(
    job,
    'task.%A_%a.log',
    [
      `--array=${formatRanges(tasks)}${limit}`,
      `--cpus-per-task=${cpus}`,
      ...(gpus > 0 && !namesGpus ? [`--gres=gpu:${gpus}`] : []),
      `--signal=B:${WARNING_SIGNAL}@${warningSeconds(job.time)}`,
    ],
    // Slurm ends a job with its script. A shell would end at SIGTERM, before the run has written its checkpoint.
    ['exec', ...command.map(quoted), `--shard "$SLURM_ARRAY_TASK_ID/${count}"`, ...jobs],
  );
}

/** GPUs, whole nodes and signals. A site may require any other option of every job, such as `--constraint`. */
const ONLY_FOR_TASKS =
  /^(-G|--((gres|tres[a-z-]*)[= ].*(gpu|shard|mps)|gres-flags|tres-bind|exclusive|signal|[a-z-]*gpu))/;

/** The clusters that the options of `sbatch` name. Its environment takes precedence over the script. */
export function clustersOf({ sbatch = [] }: SiteOptions, env = process.env): readonly string[] {
  const inScript = sbatch.flatMap((option) => /^(?:--clusters?[= ]|-M[= ]?)(.+)$/.exec(option)?.[1] ?? []).at(-1);
  return (env.SBATCH_CLUSTERS || env.SLURM_CLUSTERS || inScript)?.split(',') ?? [];
}

export function mergeScript({ cpus: _, atOnce: __, ...job }: JobOptions, command: readonly string[]): string {
  // Not 75: some clusters restart such jobs, and waiting does not add missing shards.
  const words = [...command.map(quoted), '|| exit 1'];
  const sbatch = job.sbatch?.filter((option) => !ONLY_FOR_TASKS.test(option));
  return script({ ...job, sbatch, name: `${job.name}-merge` }, 'merge.%j.log', ['--cpus-per-task=1'], words);
}

/** The log is appended to when a task runs again. */
function script(
  { name, folder, cwd, time, memory, partition, account, sbatch = [] }: Omit<JobOptions, 'cpus' | 'atOnce'>,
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
    ...sbatch.map(furtherOption),
  ];
  return [
    '#!/bin/sh',
    ...options.map((option) => `#SBATCH ${option}`),
    `cd ${quoted(cwd)} || exit 75`,
    words.join(' '),
    '',
  ].join('\n');
}

function furtherOption(option: string): string {
  const [, name, value] = /^(--[a-z][a-z-]*|-[A-Za-z])(?:[= ]?(.+))?$/s.exec(option) ?? [];
  if (!name)
    throw new UsageError(`--sbatch takes one option of sbatch, as in --sbatch=--qos=long, found \`${option}\``);
  return value === undefined ? name : `${name}${name.startsWith('--') ? '=' : ' '}${inOption(value)}`;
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
