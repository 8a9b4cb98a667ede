/** How many Python processes run the points of an experiment, and on which GPUs. */
import { freemem, totalmem } from 'node:os';
import type { Expr } from '../../api/expr.ts';
import type { Experiment } from '../../api/plan.ts';
import { type TorchCalls, type TorchModel, usesTorch } from '../../api/torch.ts';
import { countPoints } from '../../base/expr/grid.ts';

export interface Placement {
  /** The additional environment variables of each process. */
  readonly environments: readonly NodeJS.ProcessEnv[];
  /** Of each process; PyTorch's default if absent. */
  readonly threads?: number;
  /** A sentence, if the memory looks short. */
  readonly warning?: string;
}

export const SINGLE_PROCESS: Placement = { environments: [{}] };

type Resources = TorchCalls['resources'][1];

/** Copies of the parameters that a run on the CPU is assumed to keep, most of them in float64 and for each worker. */
const PARAMETER_COPIES = 64;
/** The samples whose activations it is assumed to keep. */
const BATCH = 256;

/** The devices that the models of an experiment name. One that an axis decides can be any of its texts. */
export function devicesOf(experiment: Experiment): readonly string[] {
  const textsIn = (part: unknown): string[] =>
    nodesIn(part).flatMap((node) => ('value' in node && typeof node.value === 'string' ? [node.value] : []));
  const devices = nodesIn(experiment).flatMap((node) => {
    if (node.op !== 'kind' || (!usesTorch(node.args.file) && !usesTorch(experiment.axes)) || !node.args.device)
      return [];
    const own = textsIn(node.args.device);
    return own.length > 0 ? own : textsIn(experiment.axes).filter((text) => /^(cpu|cuda|mps|xpu)(:\d+)?$/.test(text));
  });
  return [...new Set(devices)];
}

const nodesIn = (part: unknown): Expr[] =>
  typeof part === 'object' && part !== null ? [part as Expr, ...Object.values(part).flatMap(nodesIn)] : [];

/** On macOS, `freemem` counts only the unused pages, which the file cache keeps near zero (libuv issue 3897). */
function availableMemory(): number {
  const available = process.platform === 'darwin' ? totalmem() : freemem();
  return Math.min(available, process.constrainedMemory() || Number.POSITIVE_INFINITY);
}

/** The tasks of `submit` set `--jobs` to their cores, which the user has not chosen as a number of processes. */
const isTaskOfSubmit = (env: NodeJS.ProcessEnv): boolean =>
  env.SLURM_ARRAY_TASK_ID !== undefined && env.SLURM_JOB_NAME?.startsWith('syncline-') === true;

/** `jobs` is the number that the user has asked for. Without it, all GPUs are used, and one process has all cores. */
export async function placementOf(
  experiment: Experiment,
  model: TorchModel,
  jobs: number | undefined,
  resourcesOf: (device: string) => Promise<Resources>,
  env = process.env,
): Promise<Placement> {
  const [device, ...others] = devicesOf(experiment);
  const nRuns = experiment.search ? Number.POSITIVE_INFINITY : countPoints(experiment.axes) * experiment.repeat;
  const limit = Math.min(nRuns, jobs ?? (device === 'cpu' ? 1 : nRuns));
  if (device === undefined || others.length > 0 || device.includes(':') || limit <= 1) return SINGLE_PROCESS;
  const { devices, threads, residentBytes } = await resourcesOf(device);
  const wanted = Math.min(limit, devices?.names.length ?? limit);
  const ofRun = device === 'cpu' ? PARAMETER_COPIES * model.parameterBytes + BATCH * model.activationBytes : 0;
  // The first process is running already.
  const fitting = Math.max(1, Math.floor((availableMemory() + residentBytes) / (residentBytes + ofRun)));
  const isObeyed = jobs !== undefined && !isTaskOfSubmit(env);
  const count = isObeyed ? wanted : Math.min(wanted, fitting);
  const shortage = `the available memory is probably enough for only ${fitting} of ${wanted} Python processes`;
  const consequence = isObeyed ? 'if points fail, lower `--jobs`' : `starting ${count}`;
  const warning = fitting < wanted ? { warning: `${shortage}; ${consequence}` } : {};
  if (count <= 1) return { ...SINGLE_PROCESS, ...warning };
  return {
    // The first process sees all devices, and uses the first. `syncline_gpus.py` reads the second variable.
    environments: Array.from({ length: count }, (_, index) =>
      devices && index > 0
        ? { [devices.variable]: devices.names[index], SYNCLINE_PINNED_VARIABLE: devices.variable }
        : {},
    ),
    ...(!env.OMP_NUM_THREADS && { threads: Math.max(1, Math.floor(threads / count)) }),
    ...warning,
  };
}
