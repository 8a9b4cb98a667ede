/** Whether lower or higher values of a metric are better. */
import type { ChartModelAxis } from '../../api/report.ts';
import type { Direction } from '../../api/run.ts';

/** The words of sentences, and the values of `best` in tables. */
export const SUPERLATIVES = { lower: 'lowest', higher: 'highest' } as const;

/** Reads the `best` of a table. A table without a best value is sorted in ascending order. */
export const directionOfBest = (best: unknown): Direction => (best === 'highest' ? 'higher' : 'lower');

/** Names only decide what is highlighted, and only if no direction is stated or inherited. */
const LOW = /^(test|own|worstOwn)?loss$|^error$|Error$|^distance$|^cost$|^regret$|^suboptimality$/i;
const HIGH = /accuracy$|^efficiency$|^speedup$/i;

/** `undefined` if it is not known. `loss[lr: tuned]` is a loss, but `1 - accuracy` is no accuracy. */
export function metricDirection({
  label,
  unit,
  better,
}: Pick<ChartModelAxis, 'label' | 'unit' | 'better'>): Direction | undefined {
  if (better) return better;
  const [, name = ''] = /^([\p{L}\p{N}_ ]+)(?:\[[^\]]*\])?$/u.exec(label) ?? [];
  if (unit === 's' || LOW.test(name)) return 'lower';
  return unit === 'B/s' || HIGH.test(name) ? 'higher' : undefined;
}

const COSTS = /^(steps|stepsTo\(.*\)|epochs|bytes\w+|gradientNorm( \^ 2)?)$/;

/** A table also knows the names of some costs. */
export const tableDirection: typeof metricDirection = (value) =>
  metricDirection(value) ?? (COSTS.test(value.label) ? 'lower' : undefined);
