/** The GPUs that Slurm allocates, and on which `torchrun` or `deepspeed` start ranks. */
import type { TrainingSettings } from '../../../api/program.ts';
import type { Variables } from './shell/expand.ts';

const SHORT: Readonly<Record<string, string>> = {
  '-N': '--nodes',
  '-n': '--ntasks',
  '-G': '--gpus',
  '-C': '--constraint',
};

/** The words of the `#SBATCH` lines, with long option names. */
export const slurmWords = (script: string): readonly string[] =>
  [...script.matchAll(/^#SBATCH[ \t]+([^#\n]*)/gm)]
    .flatMap(([, line]) =>
      line
        .replace(/^(-[NnGC])(?=\S)/, '$1 ')
        .replace(/["']/g, '')
        .trim()
        .split(/\s+/),
    )
    .map((word) => SHORT[word] ?? word);

/** The `-N` of `srun` as a long option. Scripts also use `-N 1` to start the launcher on each of their nodes. */
export function srunWords(words: readonly string[]): readonly string[] {
  const nodes = /\bsrun (?:(?!\S+\.py )\S+ )*?-N ?(\d+) /.exec(words.join(' '))?.[1];
  return Number(nodes) > 1 ? [`--nodes=${nodes}`] : [];
}

/** The first of these flags that is a count, such as `4`, `4:4` or `gpu:h100:4`. */
const countIn = (flags: ReadonlyMap<string, string>, ...names: readonly string[]): number | undefined =>
  names
    .map((name) => Number(/^(?:gpu:)?(?:[\w-]+:)?(\d+)$/.exec(flags.get(name) ?? '')?.[1]))
    .find((count) => count > 0);

/** The variables that Slurm sets for a job with these options. */
export function slurmVariables(flags: ReadonlyMap<string, string>): Variables {
  const [nodes, tasks] = [countIn(flags, 'nodes'), countIn(flags, 'ntasks_per_node')];
  const allTasks = countIn(flags, 'ntasks') ?? (nodes && tasks && nodes * tasks);
  const values = {
    SLURM_NNODES: nodes,
    SLURM_JOB_NUM_NODES: nodes,
    SLURM_GPUS_PER_NODE: flags.get('gpus_per_node'),
    SLURM_GPUS_ON_NODE: countIn(flags, 'gpus_per_node', 'gres'),
    SLURM_GPUS: flags.get('gpus'),
    SLURM_NTASKS_PER_NODE: tasks,
    SLURM_NTASKS: allTasks,
    SLURM_NPROCS: allTasks,
  };
  return new Map(Object.entries(values).flatMap(([name, value]) => (value ? [[name, [String(value)]]] : [])));
}

export function gpusOfLauncher(
  flags: ReadonlyMap<string, string>,
  notes: string[],
): Pick<TrainingSettings, 'nRanks' | 'gpusPerNode' | 'gpuName'> {
  const gpuName = ['gres', 'gpus_per_node', 'gpus', 'constraint']
    .map((name) => /\b[a-z]+\d{2,}[\w-]*/i.exec(flags.get(name) ?? '')?.[0])
    .find(Boolean);
  const nTasks = countIn(flags, 'ntasks_per_node');
  // Without a number, `deepspeed` and `accelerate` use all GPUs of a node.
  const hasOwnLauncher =
    flags.has('nproc_per_node') ||
    flags.has('num_gpus') ||
    (nTasks === 1 && ['hostfile', 'num_nodes', 'num_machines'].some((name) => flags.has(name)));
  const tasks = hasOwnLauncher ? [] : ['ntasks_per_node'];
  const nodes = countIn(flags, 'nnodes', 'num_nodes', 'nodes');
  const total = countIn(flags, 'gpus', ...(hasOwnLauncher ? [] : ['ntasks', 'np']));
  const gpusPerNode =
    countIn(flags, 'nproc_per_node', 'num_gpus', 'gpus_per_node', 'gres', ...tasks) ??
    (total && nodes && total % nodes === 0 ? total / nodes : undefined);
  if (!hasOwnLauncher && nTasks && nTasks > 1 && gpusPerNode && nTasks < gpusPerNode)
    notes.push(`A node has ${nTasks} tasks for ${gpusPerNode} GPUs: the plan assumes that all GPUs are used.`);
  if (nodes === undefined) {
    const hasSeveral = ['nnodes', 'num_nodes', 'nodes', 'hostfile'].some((name) => flags.has(name));
    return { gpuName, gpusPerNode, nRanks: total ?? (hasSeveral ? undefined : gpusPerNode) };
  }
  if (gpusPerNode === undefined) notes.push('The number of GPUs per node is not known: the plan assumes 8.');
  return { gpuName, gpusPerNode, nRanks: nodes * (gpusPerNode ?? 8) };
}
