/** A profile as the steps that an experiment replays, with its collectives in the terms of the simulator. */
import { COLLECTIVES, type Collective, type RankGroups } from '../../api/collective.ts';
import type { RecordedSteps, StepPart } from '../../api/workload.ts';
import { upperFirst } from '../diagnosis/words.ts';
import { COMPUTE, hasAllRanks, type Profile, SEND, SYNC, UNKNOWN_GROUPS } from './profile.ts';
import { profileIn } from './read-profile.ts';
import { replay, type Waits } from './replay.ts';
import { perStep } from './time-in-collectives.ts';

type Sent = Extract<StepPart, { does: 'send' }>;

/** Empty for all ranks. `undefined` unless the ranks have equal distances and such groups fill the training. */
function groupsOf(ranks: readonly number[], nRanks: number): { readonly groups?: RankGroups } | undefined {
  if (ranks.length === nRanks) return {};
  const stride = ranks[1] - ranks[0];
  const within = stride * ranks.length;
  if (!(stride > 0) || nRanks % within !== 0 || ranks.some((rank, i) => rank !== ranks[0] + i * stride))
    return undefined;
  if (stride === 1) return { groups: { size: ranks.length } };
  return { groups: { size: stride, across: true, ...(within < nRanks && { within }) } };
}

/** The checks ask for them several times after each keystroke. */
const known = new WeakMap<Profile, Partial<Record<Waits, RecordedSteps>>>();

/** `text`: of `keepOfTraces`, or the trace of one rank. @throws FileError */
export function recordedStepsIn(text: string, waits: Waits): RecordedSteps {
  const profile = profileIn(text);
  const byWaits = known.get(profile) ?? {};
  known.set(profile, byWaits);
  byWaits[waits] ??= stepsOf(profile, waits);
  return byWaits[waits];
}

function stepsOf(profile: Profile, waits: Waits): RecordedSteps {
  const { nRanks, groups, collectives, ranks } = profile;
  const simulated = collectives.map(({ collective, size, group }): Sent | undefined => {
    const among = groupsOf(groups[group], nRanks);
    if (!collective || !size || !among || !(collective in COLLECTIVES)) return undefined;
    return {
      does: 'send',
      size,
      after: [],
      ...among,
      ...(collective !== 'allReduce' && { collective: collective as Collective }),
    };
  });
  const { tasks } = ranks[0];
  const nKept = tasks.filter(([, , , , what]) => what === SEND || (what >= 0 && !simulated[what])).length;
  const isWhole = hasAllRanks(profile);
  return {
    nRanks,
    nSteps: Math.max(1, profile.nSteps),
    sent: tasks.flatMap(([, , , , what]) => simulated[what] ?? []),
    all: simulated.flatMap((part) => part ?? []),
    notes: [
      'Replays on another network have not been validated against measurements. Compute times are kept as traced, ' +
        "including the profiler's overhead on the host.",
      ...(isWhole
        ? []
        : [
            `The traces cover only ${ranks.length} of ${nRanks} ranks, ` +
              'so time spent waiting for the other ranks remains in the step, and the step time is an upper bound.',
          ]),
      ...(profile.nSteps > 0
        ? []
        : [
            'The traces do not show their steps, so a whole trace counts as one step. ' +
              'To mark steps, give the profiler a `schedule` and call its `step()`.',
          ]),
      ...(profile.hasUnknownGroups ? [`${upperFirst(UNKNOWN_GROUPS)}.`] : []),
      ...(nKept > 0
        ? [`${nKept} NCCL kernels keep their measured times, because the traces lack their sizes or peers.`]
        : []),
    ],
    replay: (timeOf) => {
      const { time, spans } = replay(
        profile,
        (i) => {
          const [part, { transfer }] = [simulated[i], collectives[i]];
          // Without the rank that came last, all of the kernel may have been waiting for it.
          return part ? 1e6 * timeOf(part) + (isWhole ? 0 : transfer) : transfer;
        },
        waits,
      );
      const bars = tasks.flatMap(([, , , , what], i) =>
        what > SYNC
          ? [{ start: 1e-6 * spans[i][0], end: 1e-6 * spans[i][1], isMessage: what !== COMPUTE, sent: simulated[what] }]
          : [],
      );
      return { stepTime: perStep(profile, time), bars };
    },
  };
}
