/** A replay must not contradict its row. It can if a model reads data that has changed, or after an upgrade. */
import type { TrainingCharts } from '../../runtime/api/point-details.ts';
import { readableCell } from '../../runtime/charts/drawing/format-cell.ts';
import type { Row } from './table/row-of-point.ts';

/** Relative; a GPU does not round the same way in each run. */
const TOLERANCE = 1e-3;

/** A sentence about the first metric that differs; `undefined` if the replay agrees with the row. */
export function differenceOfReplay({ charts, replayed }: TrainingCharts, row: Row | undefined): string | undefined {
  // A search has ended this trial early, while its replay runs to the end.
  if (row?.stopped === 1) return undefined;
  for (const { label, unit } of charts.flatMap(({ x, y }) => [y, x])) {
    const now = replayed?.[label];
    const then = row?.[label];
    if (typeof now !== 'number' || typeof then !== 'number' || Math.abs(now - then) <= TOLERANCE * Math.abs(then))
      continue;
    const values = `${label} ${readableCell(now, unit)} instead of ${readableCell(then, unit)}`;
    return `The replay ends with ${values}, so it is not shown. An input or the version of Syncline may have changed; run the experiment again.`;
  }
  return undefined;
}
