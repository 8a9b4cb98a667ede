/** What several causes look for in a run. */
import type { Fact, LogFacts, MeasuredRun, Suspicion } from '../../../api/cause.ts';

type Evidence = Suspicion['evidence'];

/** `undefined` without a fact. */
export const evidenceOf = (weight: NonNullable<Evidence>['weight'], fact: Fact<unknown> | undefined): Evidence =>
  fact && { weight, said: fact.said };

/** A variable that is set to anything but 0. */
export const isSet = ({ settings }: LogFacts, name: string): Fact<string> | undefined =>
  settings[name]?.value === '0' ? undefined : settings[name];

/** The setting that forbids direct copies between GPUs, if there is one. */
export function directCopiesOff(facts: LogFacts): Fact<string> | undefined {
  const level = facts.settings.NCCL_P2P_LEVEL;
  return isSet(facts, 'NCCL_P2P_DISABLE') ?? (['LOC', '0'].includes(level?.value) ? level : undefined);
}

export const usesSockets = (facts: LogFacts): boolean =>
  facts.network ? facts.network.value === 'socket' : isSet(facts, 'NCCL_IB_DISABLE') !== undefined;

/** The line that says that the NICs use Ethernet. Only RoCE needs the index of a GID, but scripts set it anyway. */
export const roceIn = ({ linkLayer, settings }: LogFacts): Fact<string> | undefined =>
  linkLayer ? (linkLayer.value === 'RoCE' ? linkLayer : undefined) : settings.NCCL_IB_GID_INDEX;

export const measuredPoints = ({ rows }: MeasuredRun): readonly { readonly size: number; readonly time: number }[] =>
  rows.map(({ size, measured }) => ({ size, time: measured }));

/** Whether large messages are slower than copies through the host explain, which cost 40 % by themselves. */
export const isFarBelowPcie = ({ rows, insideRate }: MeasuredRun): boolean =>
  rows.slice(-1).some(({ size, measured }) => size / measured < 0.2 * insideRate);
