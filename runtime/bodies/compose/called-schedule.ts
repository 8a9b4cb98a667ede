/** Builds and proves the schedule of an algorithm that a `run` statement calls, on the network of its group. */
import type { Collective, Holders } from '../../api/collective.ts';
import type { AlgorithmDescriptor, BoundKind, ParamValue } from '../../api/descriptor.ts';
import type { Finding } from '../../api/issue.ts';
import { isErrorFinding } from '../../api/issue.ts';
import type { Network } from '../../api/network.ts';
import type { Schedule } from '../../api/schedule.ts';
import { checkParamValue } from '../../base/expr/check-param.ts';
import { runToEnd } from '../../base/numbers/run-to-end.ts';
import { loadsOf } from '../../collectives/build/loads.ts';
import { collectiveRefusal, scheduleOfCollective } from '../../collectives/schedule/collective-refusal.ts';
import { asFinding } from '../finding.ts';

export type Algorithm = BoundKind<AlgorithmDescriptor>;

/** `size` in B. */
export function calledSchedule(
  algorithm: Algorithm,
  collective: Collective,
  network: Network,
  size: number,
): { readonly schedule: Schedule; readonly holders: Holders } | Finding {
  const { descriptor } = algorithm;
  const delegate = descriptor.delegateFor?.(collective);
  if (delegate) return calledSchedule(algorithm.values[delegate] as Algorithm, collective, network, size);
  const refusal = checkCallable(algorithm, network);
  if (refusal) return refusal;
  try {
    const values =
      descriptor.forMessage?.(algorithm.values, size, network, collective === 'allReduce' ? undefined : collective) ??
      algorithm.values;
    const built = scheduleOfCollective(descriptor, values, network, collective, loadsOf(network.shape.nRanks, 1));
    if ('code' in built) return built;
    const { schedule } = built;
    if ((schedule.bufferFactor ?? 1) !== 1) return { code: 'algorithm/requires', message: 'it needs scratch buffers' };
    const holders = 'holders' in built ? built.holders : (schedule.holders ?? {});
    return runToEnd(collectiveRefusal(built, network, undefined)) ?? { schedule, holders };
  } catch (error) {
    return asFinding(error);
  }
}

function checkCallable({ descriptor, values }: Algorithm, { shape }: Network): Finding | undefined {
  if (descriptor.candidates) {
    const message = 'it selects among algorithms by simulating the whole collective';
    return { code: 'algorithm/requires', message, hint: 'name one algorithm, or take it as a parameter and `vary` it' };
  }
  // The checker only knows the arguments that are constants.
  for (const [name, param] of Object.entries(descriptor.params)) {
    const problem = typeof [values[name]].flat()[0] === 'number' && checkParamValue(param, values[name] as ParamValue);
    if (problem) return { code: 'value/range', message: `\`${name}\` ${problem}` };
  }
  return descriptor.check?.(values).find(isErrorFinding) ?? descriptor.requires(shape, values).find(isErrorFinding);
}
