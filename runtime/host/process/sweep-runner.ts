/** Runs the sweeps of a training's explanation with the settings of one request. */
import type { RunSweep } from '../../operations/explain/training/reruns.ts';
import type { RunRequest } from './run-request.ts';
import { RunCrash, type Runner } from './start-run.ts';

/** The result rejects with `RunCrash`, also after the signal. */
export function sweepRunner(runner: Runner, request: RunRequest, signal: AbortSignal): RunSweep {
  return async (experiment, onRecord) => {
    const plan = { ...request.plan, experiments: [experiment] };
    const end = await runner.run({ ...request, plan, asFinished: true }, { onRecord, signal });
    if (end === 'cancelled') throw new RunCrash('it was cancelled');
  };
}
