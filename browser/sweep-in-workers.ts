/** Runs the sweeps of a training's explanation in workers. */
import { decodeRecords } from '../runtime/base/records/decode.ts';
import type { RunSweep } from '../runtime/operations/explain/training/reruns.ts';
import { type RunPointsOptions, runPointsInWorkers } from './run-points.ts';

export function sweepInWorkers(options: Pick<RunPointsOptions, 'startWorker' | 'jobs' | 'signal'>): RunSweep {
  return async (experiment, onRecord) => {
    const onText = (lines: string): void => {
      for (const record of decodeRecords(lines)) onRecord(record);
    };
    options.signal.throwIfAborted();
    await runPointsInWorkers(experiment, { ...options, onText });
    options.signal.throwIfAborted();
  };
}
