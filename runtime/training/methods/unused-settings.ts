/**
 * The settings that cannot affect a training run. The checker warns of those that affect no point of an experiment, so
 * that a sweep can include a baseline that ignores some.
 */
import type { RunContext, UnusedSetting } from '../../api/team.ts';
import type { TrainedParts } from './check-fit.ts';

export const NO_EFFECT_CODE = 'train/no-effect';

export interface UnusedInRun extends UnusedSetting {
  /** The kind whose parameter it is, or `line` for a line or clause of the experiment. */
  readonly of: 'workers' | 'optimizer' | 'algorithm' | 'line';
}

export const describeUnused = ({ name, reason }: UnusedSetting): string =>
  `\`${name}\` has no effect, because ${reason}`;

/** `workers` must be those that the experiment names. `namesEngine`: whether it has a `fidelity` line. */
export function unusedSettingsOf(
  parts: TrainedParts,
  {
    namesEngine = false,
    ...context
  }: Pick<RunContext, 'hasNetwork' | 'countsPayload'> & { readonly namesEngine?: boolean },
): readonly UnusedInRun[] {
  const { problem, workers, algorithm, reduces, overlaps = false } = parts;
  const optimizer = parts.optimizer.descriptor.facts(parts.optimizer.values);
  const team = workers?.descriptor.facts(workers.values);
  const run = { problem: problem.descriptor.facts(problem.values), optimizer, overlaps, ...context };
  const found: UnusedInRun[] = [
    ...(team?.unusedSettings?.(run) ?? []).map((setting) => ({ ...setting, of: 'workers' as const })),
    ...(optimizer.unusedSettings ?? []).map((setting) => ({ ...setting, of: 'optimizer' as const })),
  ];
  const gossips = optimizer.talks === 'neighbours' && !optimizer.reducesToo;
  if (gossips || team?.isAsynchronous) {
    const reason = gossips
      ? `\`${parts.optimizer.descriptor.name}\` sends directly to other workers, without a collective`
      : 'asynchronous workers send whole gradients to their server, without a collective';
    const line = { of: 'line', reason, hint: 'remove it' } as const;
    found.push({ ...line, name: 'overlap', isSet: overlaps, isNoted: true });
    found.push({ ...line, name: 'fidelity', isSet: namesEngine });
    if (gossips) found.push({ ...line, name: 'using', isSet: reduces });
  }
  if (algorithm && !team?.isAsynchronous) {
    found.push({
      of: 'algorithm',
      name: 'colocated',
      isSet: algorithm.values.colocated === true && algorithm.descriptor.sharesMachines !== undefined,
      reason: 'it only places the servers of asynchronous workers',
      hint: 'remove it, or add `barrier: asynchronous` to the workers',
    });
  }
  if (algorithm && team?.isAsynchronous) {
    found.push({
      of: 'algorithm',
      name: 'eager',
      isSet: algorithm.values.eager === true && algorithm.descriptor.uploads !== undefined,
      reason: 'asynchronous workers always upload as soon as they are ready',
      hint: 'remove it',
    });
  }
  return found;
}
