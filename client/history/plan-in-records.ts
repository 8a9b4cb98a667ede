/** Finds what was run in stored records. */
import type { ExperimentPlan } from '../../runtime/api/plan.ts';
import type { HeaderRecord } from '../../runtime/api/run.ts';

/** The plan with only this experiment, from its header. `undefined` for other texts and for records of version 0.1.0. */
export const planIn = (records: string, experiment: string): ExperimentPlan | undefined =>
  headerIn(records, experiment)?.plan;

export function headerIn(records: string, experiment: string): HeaderRecord | undefined {
  for (const [line] of records.matchAll(/^\{\s*"type":\s*"header".*/gm)) {
    try {
      const header = JSON.parse(line) as HeaderRecord;
      if (header.experiment === experiment) return header;
    } catch {
      // A run that was interrupted may have left half a line.
    }
  }
  return undefined;
}
