/** The staleness of the workers' gradients, if all of them have the same. */
import type { Barrier } from '../../../api/barrier.ts';
import type { BoundKind } from '../../../api/descriptor.ts';
import type { DelayDescriptor } from '../../../api/team.ts';

interface Timing {
  readonly count: number;
  readonly delay: BoundKind<DelayDescriptor>;
  readonly computeTime: unknown;
  readonly serverTime: unknown;
  readonly jitter: number;
  readonly stragglers: number;
  readonly timeToFailure: number;
}

export function constantDelayOf(timing: Timing, barrier: Barrier): number | undefined {
  const { descriptor, values } = timing.delay;
  const delay = descriptor.bound(values);
  if (descriptor.mean(values) !== delay) return undefined;
  if (barrier.waitsFor === 'first') return delay;
  const { count, computeTime, serverTime, jitter, stragglers, timeToFailure } = timing;
  const hasFixedTimes = typeof computeTime === 'number' && computeTime > 0 && typeof serverTime === 'number';
  const takeTurns = hasFixedTimes && jitter === 0 && stragglers === 0 && timeToFailure === 0;
  return takeTurns && barrier.ahead === Number.POSITIVE_INFINITY ? count - 1 : undefined;
}
