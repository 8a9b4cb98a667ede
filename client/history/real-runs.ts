/** Runs of an exported `train.py` in the history, and the simulations that they are compared with. */
import type { RealRun } from '../../runtime/api/run.ts';
import { scanLines } from '../../runtime/base/records/scan.ts';
import type { PastRun } from '../../runtime/host/runs/past-run.ts';
import type { RunStore } from './run-store.ts';

export interface Simulation {
  readonly run: PastRun;
  readonly records: string;
}

/** The latest run that has the exported point, or else the latest run of an experiment with this name. */
export async function findSimulation(
  history: RunStore,
  experiment: string,
  { id }: RealRun,
): Promise<Simulation | undefined> {
  let latest: Simulation | undefined;
  for (const run of await history.list()) {
    const records = run.experiment === experiment && !run.isReal && (await history.readRecords(run.id));
    if (!records) continue;
    if ([...scanLines(records)].some(([head]) => head.id === id)) return { run, records };
    latest ??= { run, records };
  }
  return latest;
}
