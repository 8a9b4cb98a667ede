/** The request `syncline/write`: the edits that write a choice of the results panel to the text of a file. */

import type { ChartChoice, ChartLine } from './chart.ts';
import type { ExperimentReport } from './report.ts';
import type { AxisValue } from './run.ts';

export const WRITE_REQUEST = 'syncline/write';

/** The best point of a search. */
export interface FoundValues {
  /** Values that do not matter at this point are missing. */
  readonly values: Readonly<Record<string, AxisValue>>;
  readonly axes: readonly { readonly name: string; readonly unit: string }[];
  /** With `vary` lines: the best point of each of their combinations. `values` is absent if no trial has a result. */
  readonly searches?: readonly { readonly at: FoundValues['values']; readonly values?: FoundValues['values'] }[];
}

/** `undefined` if no search of the report has a best point. */
export function foundValuesOf({ searches = [], axes }: ExperimentReport): FoundValues | undefined {
  const all = searches.map(({ at, best: [first] }) => ({ at, ...(first && { values: first.axes }) }));
  const values = all.find((search) => search.values)?.values;
  return values && { values, axes, ...(all.length > 1 && { searches: all }) };
}

export interface WrittenChoice {
  /** The index among the charts of the report. */
  readonly chart: number;
  readonly choice: ChartChoice;
  /** The line to add if the chart has none, like default charts and the charts of a search. */
  readonly line?: ChartLine;
  /** Present if this line needs a trace: the number of steps between its samples. */
  readonly traceEvery?: number;
}

export type Written = WrittenChoice | { readonly found: FoundValues } | { readonly repeat: number };

/** The number of seeds that the panel offers for results of one random seed. */
export const OFFERED_REPEAT = 5;

/** It includes the text, so that the offsets of the answer do not depend on which changes the server has received. */
export interface WriteQuestion {
  readonly uri: string;
  readonly text: string;
  readonly experiment: string;
  readonly written: Written;
}

/**
 * The answer is a list of these in the order of the text. It is empty if the lines are missing or have a syntax error.
 */
export interface OffsetEdit {
  readonly start: number;
  /** Exclusive. */
  readonly end: number;
  readonly text: string;
}
