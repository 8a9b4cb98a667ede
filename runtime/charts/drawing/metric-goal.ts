/** Whether low or high values of a metric are better. */
import type { ChartModelAxis } from '../../api/report.ts';

export type Goal = 'low' | 'high';

/** Metrics without a unit that have the same meaning in all problems. Times should be low, and bandwidths high. */
const LOW = /^(test|own|worstOwn)?loss$|^error$|Error$|^distance$|^cost$|^regret$|^suboptimality$/i;
const HIGH = /accuracy$|^efficiency$|^speedup$/i;

/** `undefined` if it is not known. `loss[lr: tuned]` is a loss, but `1 - accuracy` is no accuracy. */
export function goalOf({ label, unit }: Pick<ChartModelAxis, 'label' | 'unit'>): Goal | undefined {
  const [, name = ''] = /^([\p{L}\p{N}_ ]+)(?:\[[^\]]*\])?$/u.exec(label) ?? [];
  if (unit === 's' || LOW.test(name)) return 'low';
  return unit === 'B/s' || HIGH.test(name) ? 'high' : undefined;
}
