/** Gives the threads of a run the results that an earlier attempt has stored. */
import { getEnvironmentData, setEnvironmentData } from 'node:worker_threads';
import { decodeRecords } from '../../base/records/decode.ts';
import { scanLines } from '../../base/records/scan.ts';
import type { ExperimentRunOptions } from '../../operations/experiment-run.ts';

const RECORDS = 'syncline.earlierAttempt';

/** To be called in the main thread before each experiment, and before its threads start. */
export const useEarlierAttempt = (records: string | undefined): void => setEnvironmentData(RECORDS, records ?? '');

/** The trials of a search are found by their id alone, because they get their point afterwards. */
export function earlierAttempt(isSearch: boolean): ExperimentRunOptions['finishedRecord'] {
  const keyOf = (id?: string, point?: number): string => (isSearch ? `${id}` : `${id} ${point}`);
  const text = (getEnvironmentData(RECORDS) as string | undefined) ?? '';
  const lines = new Map([...scanLines(text)].map(([{ id, point }, line]) => [keyOf(id, point), line]));
  if (lines.size === 0) return undefined;
  return (id, point) => {
    const [record] = decodeRecords(lines.get(keyOf(id, point)) ?? '');
    if (record?.type !== 'summary') return undefined;
    const { isFresh: _, ...result } = record;
    return result;
  };
}
