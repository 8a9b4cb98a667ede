/** Runs the sweeps of a training's explanation in workers. */
import { decodeRecords } from '../runtime/base/records/decode.ts';
import type { RunSweep } from '../runtime/operations/explain/training/reruns.ts';
import { type RunPointsOptions, runPointsInWorkers, type TaskWorker } from './run-points.ts';

/** The sweeps of `use` share their workers, because starting one takes longer than most reruns. */
export async function sweepInWorkers<Result>(
  options: Pick<RunPointsOptions, 'startWorker' | 'jobs' | 'signal'>,
  use: (run: RunSweep) => Promise<Result>,
): Promise<Result> {
  const idle: TaskWorker[] = [];
  const run: RunSweep = async (experiment, onRecord) => {
    options.signal.throwIfAborted();
    await runPointsInWorkers(experiment, {
      ...options,
      startWorker: () => idle.pop() ?? options.startWorker(),
      onIdle: (worker) => idle.push(worker),
      onText(lines) {
        for (const record of decodeRecords(lines)) onRecord(record);
      },
    });
    options.signal.throwIfAborted();
  };
  try {
    return await use(run);
  } finally {
    for (const worker of idle) worker.terminate();
  }
}
