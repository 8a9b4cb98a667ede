/** Formats amounts of progress as they are written after `for`: `50 s`, `30 rounds`, `7.9 epochs`. */
import { isProgressAxis, PROGRESS_AXES, type Progress } from '../../api/progress.ts';
import type { ChartModelAxis } from '../../api/report.ts';
import { formatQuantity, shownUnit, withCommas } from './format.ts';

export const formatProgress = ({ axis, amount }: Progress): string =>
  formatPosition(amount, { label: axis, unit: PROGRESS_AXES[axis].unit });

/** For the x axis of a curve, which can be any expression. */
export function formatPosition(value: number, x: Pick<ChartModelAxis, 'label' | 'unit' | 'shownAs'>): string {
  if (x.unit !== '') return formatQuantity(value, shownUnit(x), 3);
  const number = withCommas(value >= 100 ? Math.round(value) : formatQuantity(value, '', 3));
  const noun = isProgressAxis(x.label) ? PROGRESS_AXES[x.label].noun : undefined;
  if (!noun) return `${number} of ${x.label}`;
  return `${number} ${number === '1' ? noun.slice(0, -1) : noun}`;
}
