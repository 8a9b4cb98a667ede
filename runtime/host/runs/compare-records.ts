/** Whether a repeated run has the results of the original, digit for digit. */
import type { FailureRecord, RunRecord, SummaryRecord } from '../../api/run.ts';

type Result = SummaryRecord | FailureRecord;

export interface Verdict {
  readonly isSame: boolean;
  readonly text: string;
}

/** Compares the results that the original has finished; `undefined` if there are none. */
export function compareRecords(original: readonly RunRecord[], repeated: readonly RunRecord[]): Verdict | undefined {
  const resultsIn = (records: readonly RunRecord[]) =>
    records.filter((one) => one.type === 'summary' || one.type === 'failure');
  const keyOf = ({ axes, repeat, isFresh }: Result): string => JSON.stringify([axes, repeat, isFresh]);
  const partners = new Map(resultsIn(repeated).map((result) => [keyOf(result), result]));
  const results = resultsIn(original);
  if (results.length === 0) return undefined;
  const differences = results.flatMap((result) => {
    const difference = differenceOf(result, partners.get(keyOf(result)));
    const place = Object.entries(result.axes).map(([name, value]) => `${name} = ${value}`);
    return difference ? [`${difference}${place.length > 0 ? ` at ${place.join(', ')}` : ''}`] : [];
  });
  if (differences.length === 0)
    return { isSame: true, text: `the numbers are the same in ${results.length} of ${results.length} results` };
  return {
    isSame: false,
    text: `the numbers differ in ${differences.length} of ${results.length} results: ${differences[0]}`,
  };
}

function differenceOf(then: Result, now: Result | undefined): string | undefined {
  if (!now) return 'no result';
  if (then.type === 'failure') return now.type === 'failure' && now.code === then.code ? undefined : 'another outcome';
  if (now.type === 'failure') return `a failure (${now.message})`;
  const name = Object.keys(then.metrics).find((one) => then.metrics[one] !== now.metrics[one]);
  if (name !== undefined) return `${name} ${then.metrics[name]} → ${now.metrics[name]}`;
  const part = (['trace', 'particles', 'field'] as const).find(
    (one) => JSON.stringify(then[one]) !== JSON.stringify(now[one]),
  );
  return part && `other values in the ${part}`;
}
