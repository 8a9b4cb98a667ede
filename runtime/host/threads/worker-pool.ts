/** The worker threads of a run, with the limit for calls of plugins, and what is known when one of them ends. */

import { Piscina } from 'piscina';
import type { Experiment } from '../../api/plan.ts';
import type { PluginRef } from '../../api/plugin.ts';
import type { RunFailure } from '../../operations/point-result.ts';
import type { StoreOfRun } from '../cache/point-store.ts';
import { sharedFiles } from '../files/load-large-files.ts';
import type { GradientThreadsOptions } from '../gradients/gradient-threads.ts';
import { createCallTable } from '../plugins/call-table.ts';
import { startCallWatchdog } from '../plugins/call-watchdog.ts';
import { timeoutOf } from '../plugins/config.ts';
import { isDebugged } from '../plugins/is-debugged.ts';
import { LOADING, PLUGIN_SECONDS } from '../plugins/time-limits.ts';
import { writeProgress } from '../process/progress-pipe.ts';
import type { TorchLink } from '../torch/torch-link.ts';
import type { Asked, FinishedRuns, WorkerData } from './worker.ts';

export interface PoolOptions {
  /** Replaces the seed of the experiment. */
  readonly seed?: number;
  /** Number of worker threads. */
  readonly jobs: number;
  /** File of the worker: `worker.cjs` beside the bundle. */
  readonly workerPath: string;
  /** Options of Node for the threads; those of this process if absent. */
  readonly execArgv?: readonly string[];
  /** Limit for the heap of a worker in MB; the default of the engine if absent. */
  readonly maxHeap?: number;
  /** Plugins that the threads load. */
  readonly plugins?: PluginsOfRun;
  /** Where finished points are looked up. */
  readonly store?: StoreOfRun;
  /** For threads on free cores. Not used with plugins, which they could not load. */
  readonly gradients?: GradientThreadsOptions;
  /** The Python of the command. */
  readonly torch?: TorchLink;
}

export interface PluginsOfRun {
  readonly refs: readonly PluginRef[];
  /** Time limit for a single call of a plugin in s, instead of the configured one. */
  readonly callSeconds?: number;
}

/** ms; timers do not wait longer. */
const LONGEST_INTERVAL = 2 ** 31 - 1;

export interface WorkerPool {
  readonly threads: Piscina;
  /** Methods of plugins that are no longer called, for the next request. */
  cutOff(): Pick<Asked, 'cutOff'>;
  /** Whether a plugin was stopped. */
  isCutOff(): boolean;
  /** Why a worker has ended. */
  failureOf(error: unknown): RunFailure;
  /** Rejects when there are no threads left, as when they crash while they start: tasks would wait forever. */
  readonly whenEmpty: Promise<never>;
  close(): Promise<void>;
}

/** `taken` has a number per run, with which the workers of a grid distribute the runs. */
export function startPool(
  experiment: Experiment,
  { seed, jobs, workerPath, execArgv, maxHeap, plugins, store, gradients, torch }: PoolOptions,
  taken: Int32Array,
): WorkerPool {
  // Twice as many slots as threads, because the slot of an ended thread may not be free when the next one starts.
  const calls = plugins && createCallTable(2 * jobs + 2);
  const threads = new Piscina({
    filename: workerPath,
    minThreads: plugins ? 1 : jobs,
    maxThreads: jobs,
    workerData: {
      experiment,
      seed,
      files: sharedFiles(experiment),
      taken: taken.buffer as SharedArrayBuffer,
      ...(plugins && calls && { plugins: { refs: plugins.refs, calls } }),
      ...(store && { store }),
      ...(torch && { torch }),
      ...(gradients && !plugins && { gradients }),
    } satisfies WorkerData,
    ...(execArgv && { execArgv: [...execArgv] }),
    ...(maxHeap && { resourceLimits: { maxOldGenerationSizeMb: maxHeap } }),
  });
  // A worker that crashes between two batches loses nothing; without a listener the event would end the process.
  threads.on('error', () => {});
  threads.on('message', ({ progress }: FinishedRuns) => progress && writeProgress(progress));
  const watchdog = plugins && calls && startCallWatchdog(calls, () => threads.threads, timeLimitsOf(plugins));
  // Idle threads do not keep the process alive, which then ended before it had read the last results of a thread.
  const awake = setInterval(() => {}, LONGEST_INTERVAL);
  return {
    threads,
    cutOff: () => (watchdog ? { cutOff: Object.fromEntries(watchdog.cutOff) } : {}),
    isCutOff: () => watchdog?.hasStopped() ?? false,
    failureOf: (error) => {
      const call = watchdog?.lastPluginCall();
      return call === undefined ? crashFailure(error) : { code: 'run/plugin', message: call };
    },
    whenEmpty: rejectWhenEmpty(threads),
    close: async () => {
      watchdog?.stop();
      await threads.destroy();
      clearInterval(awake);
    },
  };
}

/** A lower `callSeconds` does not apply to loading. */
function timeLimitsOf({ refs, callSeconds }: PluginsOfRun): (plugin: string, what: string) => number {
  if (isDebugged()) return () => Number.POSITIVE_INFINITY;
  const configured = new Map(refs.map((ref) => [ref.module, timeoutOf(ref)]));
  return (plugin, what) => {
    const seconds = configured.get(plugin) ?? PLUGIN_SECONDS;
    return what === LOADING ? Math.max(seconds, callSeconds ?? 0) : (callSeconds ?? seconds);
  };
}

function rejectWhenEmpty(pool: Piscina): Promise<never> {
  const gone = new Promise<never>((_, reject) => {
    const check = (): void => {
      if (pool.threads.length === 0) reject(new Error('no worker thread is left to run the points'));
    };
    // The event comes before the worker is off the list and before another is started.
    pool.on('workerDestroy', () => queueMicrotask(check));
  });
  gone.catch(() => {});
  return gone;
}

function crashFailure(error: unknown): RunFailure {
  const { code, message } = error as NodeJS.ErrnoException;
  const exit = /^worker exited with code: (\d+)$/.exec(message ?? '')?.[1];
  const how =
    code === 'ERR_WORKER_OUT_OF_MEMORY'
      ? 'ran out of memory'
      : exit === undefined
        ? `crashed: ${message ?? String(error)}`
        : `ended with exit code ${exit}`;
  return { code: 'run/crashed', message: `the worker of this run ${how}` };
}
