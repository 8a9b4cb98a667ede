/** What a part of a sentence asserts about the runs, as data, so that a program can check it without reading the wording. */
import type { Criterion } from './comparison.ts';
import type { AxisValue } from './run.ts';

/**
 * | kind | it asserts that |
 * | --- | --- |
 * | `value` | each point has the mean `value`, or has it as a `bound` |
 * | `ratio` | the mean of the second point is `value` times the mean of the first |
 * | `wins` | the point beats each rival |
 * | `best`, `worst` | no rival has a better mean than any of the points, or a worse one |
 * | `near` | the means are within the fraction `value` of the first; with 0, they are equal |
 * | `unclear` | the first point does not clearly beat any of the others |
 * | `fewSeeds` | two means differ much, but their `value` seeds do not confirm it |
 * | `reached` | `value` seeds of the point have reached the target |
 * | `stalled` | the point has made less than half of the best improvement |
 * | `rises`, `falls` | the means change in this direction from point to point, apart from minor moves |
 * | `proportional` | the means follow `axis` to the power `value` |
 * | `linear`, `logarithmic` | each unit of `axis`, or each doubling, adds `value` |
 * | `atEnd` | the point has the lowest or the highest value of `axis` |
 */
export const STATEMENT_KINDS = [
  'value',
  'ratio',
  'wins',
  'best',
  'worst',
  'near',
  'unclear',
  'fewSeeds',
  'reached',
  'stalled',
  'rises',
  'falls',
  'proportional',
  'linear',
  'logarithmic',
  'atEnd',
] as const;

export interface Statement {
  readonly kind: (typeof STATEMENT_KINDS)[number];
  readonly criterion: Criterion;
  /** What a target or an arrival has to reach. */
  readonly level?: number;
  /** Their axis values, as in rows. A long list has only its beginning. */
  readonly points: readonly Readonly<Record<string, AxisValue>>[];
  /** The rivals of a point share its values of these axes. Without any, all points are its rivals. */
  readonly conditions?: readonly string[];
  readonly value?: number;
  readonly bound?: 'upper' | 'lower';
  readonly axis?: string;
}
