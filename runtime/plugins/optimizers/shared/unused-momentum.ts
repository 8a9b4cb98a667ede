/** For `unused` of optimizers with a momentum buffer and the parameter `lrPlace`. */
import type { BoundKind } from '../../../api/descriptor.ts';
import { type UnusedArguments, unusedIf } from '../../../api/usage.ts';
import { constantRate } from '../../schedules/constant-rate.ts';

export function unusedMomentum(values: { momentum: number; schedule: BoundKind }): readonly UnusedArguments[] {
  return [
    ...unusedIf(values.momentum === 0, ['lrPlace', 'nesterov'], '`momentum` is 0', 'raise `momentum`'),
    ...unusedIf(
      values.schedule.descriptor === constantRate,
      ['lrPlace'],
      'the learning rate is constant',
      'add a `schedule`',
    ),
  ];
}
