/** How much of an interrupted run is finished. */
import { headerIn, scanLines } from '../../runtime/base/records/scan.ts';

/** The finished share of the runs in a file of records. */
export function shareIn(records = ''): number {
  const header = headerIn(records);
  const nFinished = [...scanLines(records)].filter(([{ type }]) => type === 'summary').length;
  return header ? nFinished / (header.nPoints * header.nRepeats) : 0;
}
