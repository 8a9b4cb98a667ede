/** Flow time of methods without their own clock: the sum of the effective steps, each with the factor of its schedule. */
import type { BoundKind, BoundValue } from '../../api/descriptor.ts';
import type { OptimizerFacts } from '../../api/method.ts';
import type { ScheduleDescriptor } from '../../api/team.ts';

type Values = BoundKind['values'];

/** Flow time after a number of steps; a number is the time of each step, which loops multiply without a call. */
export type FlowTime = number | ((step: number) => number);

/** Not a number if the steps do not follow a differential equation. `values` are those of the optimizer with these facts. */
export function flowTimeOf({ effectiveStep }: Pick<OptimizerFacts, 'effectiveStep'>, values: Values): FlowTime {
  if (effectiveStep === null) return Number.NaN;
  const schedule = scheduleOf(values);
  if (!schedule) return effectiveStep;
  const factor = schedule.descriptor.build(schedule.values);
  let known = 0;
  let sumOfFactors = 0;
  return (step) => {
    if (step < known) [known, sumOfFactors] = [0, 0];
    while (known < step) sumOfFactors += factor(known++);
    return sumOfFactors * effectiveStep;
  };
}

/** The schedule of the first optimizer among the parameters, which makes the steps, as in `diloco(sgd(...), ...)`; otherwise the own one. */
export function scheduleOf(values: Values): BoundKind<ScheduleDescriptor> | undefined {
  const inner = Object.values(values).find((value) => isBound(value, 'optimizer'));
  if (inner) return scheduleOf((inner as BoundKind).values);
  // A schedule under another name can change something else, such as a period.
  const own = values.schedule ?? Object.values(values).find((value) => isBound(value, 'schedule'));
  return own as BoundKind<ScheduleDescriptor> | undefined;
}

const isBound = (value: BoundValue, category: string): boolean =>
  typeof value === 'object' && 'descriptor' in value && value.descriptor.category === category;
