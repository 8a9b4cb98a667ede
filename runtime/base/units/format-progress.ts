/** Formats an amount of progress as it is written after `for`: `50 s`, `30 rounds`. */
import { PROGRESS_AXES, type Progress } from '../../api/progress.ts';
import { formatQuantity, withCommas } from './format.ts';

export function formatProgress({ axis, amount }: Progress): string {
  const { unit, noun } = PROGRESS_AXES[axis];
  if (!noun) return formatQuantity(amount, unit);
  return `${withCommas(Number.isInteger(amount) ? amount : formatQuantity(amount, ''))} ${amount === 1 ? noun.slice(0, -1) : noun}`;
}
