/** Whether low or high values of a metric are better. */
import type { ChartModelAxis } from '../../api/report.ts';

export type Goal = 'low' | 'high';

/** Names only decide what is highlighted, and only if no direction is stated or inherited. */
const LOW = /^(test|own|worstOwn)?loss$|^error$|Error$|^distance$|^cost$|^regret$|^suboptimality$/i;
const HIGH = /accuracy$|^efficiency$|^speedup$/i;

/** `undefined` if it is not known. `loss[lr: tuned]` is a loss, but `1 - accuracy` is no accuracy. */
export function goalOf({ label, unit, better }: Pick<ChartModelAxis, 'label' | 'unit' | 'better'>): Goal | undefined {
  if (better) return better === 'lower' ? 'low' : 'high';
  const [, name = ''] = /^([\p{L}\p{N}_ ]+)(?:\[[^\]]*\])?$/u.exec(label) ?? [];
  if (unit === 's' || LOW.test(name)) return 'low';
  return unit === 'B/s' || HIGH.test(name) ? 'high' : undefined;
}

const COSTS = /^(steps|stepsTo\(.*\)|epochs|bytes\w+|gradientNorm( \^ 2)?)$/;

/** A table also knows the names of some costs. */
export const goalOfTable: typeof goalOf = (value) => goalOf(value) ?? (COSTS.test(value.label) ? 'low' : undefined);
