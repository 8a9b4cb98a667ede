/** Takes the traces of an experiment from its records. */
import type { Experiment } from '../runtime/api/plan.ts';
import type { RunRecord } from '../runtime/api/run.ts';
import { SEED, showsSeed } from '../runtime/report/table/rows.ts';
import type { RunTrace } from './types.ts';

export function tracesOf(experiment: Experiment, records: readonly RunRecord[]): readonly RunTrace[] {
  const firstSeed = records.find((record) => record.type === 'header')?.seed ?? experiment.seed;
  const hasSeed = showsSeed(experiment);
  return records.flatMap((record) => {
    if (record.type !== 'summary' || !record.trace || record.isFresh) return [];
    const axes = { ...record.axes, ...(hasSeed && { [SEED]: firstSeed + record.repeat }) };
    return [{ axes, steps: record.trace.steps, values: record.trace.values }];
  });
}
