/** Only a run can tell whether it lasts until a fault begins. */
import { formatQuantity } from '../base/units/format.ts';

/** A note if the first of these faults begins after the end of the run. Times are in s. */
export function notesOnLateFaults(starts: readonly number[], end: number | null | undefined): readonly string[] {
  const first = Math.min(...starts);
  if (typeof end !== 'number' || !Number.isFinite(first) || first < end) return [];
  return [`the link fault at ${formatQuantity(first, 's')} has no effect on runs that end before it`];
}
