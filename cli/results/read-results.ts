/** Reads stored results for commands; invalid texts become usage errors. */

import { UsageError } from '../../driver/environment.ts';
import type { PlannedFile } from '../../runtime/api/plan.ts';
import type { RunRecord } from '../../runtime/api/run.ts';
import {
  ResultsError,
  readResults as read,
  recordsIn,
  type StoredResult,
} from '../../runtime/host/records/read-results.ts';

export type { StoredResult };

/** @throws UsageError if the text has no results. */
export const readResults = (text: string, name: string, planned?: PlannedFile): readonly StoredResult[] =>
  orMistake(() => read(text, name, planned));

/** @throws UsageError if the text has other lines than records. */
export const readRecords = (text: string, name: string): readonly RunRecord[] => orMistake(() => recordsIn(text, name));

function orMistake<T>(work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (error instanceof ResultsError) throw new UsageError(error.message);
    throw error;
  }
}
