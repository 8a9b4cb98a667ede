/** For descriptors of optimizers whose workers take local steps between two averages. */
import type { Finding } from '../../../api/issue.ts';
import {
  describeLength,
  RUN_LENGTH_CODE,
  type RunLength,
  type UnusedArguments,
  type Usage,
  unusedIf,
} from '../../../api/usage.ts';
import type { Period } from './rounds.ts';

const ADD_WORKERS = 'add several workers, as in `across workers(8)`';

/** `isPlainAverage`: whether a round only replaces the weights by their mean, which changes nothing for one worker. */
export function unusedInRounds(usage: Usage, isPlainAverage = false): readonly UnusedArguments[] {
  const { nWorkers, altersMessages, requestedMetrics } = usage;
  const hasNoRounds = isPlainAverage && altersMessages === false && requestedMetrics?.length === 0;
  return unusedIf(
    nWorkers === 1,
    ['participation', ...(hasNoRounds ? ['period'] : [])],
    'there is only one worker',
    ADD_WORKERS,
  );
}

/** The usage of the optimizer or schedule of a worker. With asynchronous workers, a step of the run is a whole round. */
export const localUsage = ({ length, problem, isAsynchronous }: Usage): Usage => ({
  problem,
  ...(isAsynchronous === false && { length }),
});

/** Warns if the run ends before its first round. */
export function checkPeriod(period: Period, { length }: Usage): readonly Finding[] {
  if (typeof period !== 'number' || !length || period <= length.steps) return [];
  return [
    {
      code: RUN_LENGTH_CODE,
      severity: 'warning',
      message: `no round ends, because \`period\` is ${period} and the run has ${describeLength(length)}`,
      hint: 'shorten the period, or train longer',
      param: 'period',
    },
  ];
}

/** The length of the run of an optimizer that takes one step per round. */
export function lengthInRounds(period: Period, { length, isAsynchronous }: Usage): RunLength | undefined {
  if (!length || isAsynchronous !== false || typeof period !== 'number' || period > length.steps) return undefined;
  return { steps: Math.floor(length.steps / period), isExact: length.isExact };
}
