/** Runs the sweeps of a training's explanation in the test's own thread. */
import type { Catalog } from '../../../../runtime/api/descriptor.ts';
import type { RunSweep } from '../../../../runtime/operations/explain/training/reruns.ts';
import { runExperiment } from '../../../../runtime/operations/run-experiment.ts';

export const sweepHere =
  (catalog: Catalog): RunSweep =>
  async (experiment, onRecord) => {
    for (const record of runExperiment(experiment, catalog)) onRecord(record);
  };
