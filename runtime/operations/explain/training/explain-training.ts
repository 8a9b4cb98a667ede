/** Decides which changes of a training run with which seeds, within `MAX_RERUNS`. */
import type { Experiment } from '../../../api/plan.ts';
import {
  CHANGE_LISTS,
  MIN_SEEDS,
  type ProposedChange,
  type RerunPlan,
  type TrainingExplanation,
} from '../../../api/training-explanation.ts';
import { type Judgement, learningGain, paceGain, ranked } from './judge-change.ts';
import type { Rerun } from './read-rerun.ts';
import { type RerunHost, type Reruns, startReruns } from './reruns.ts';

/** Leaves the runs to confirm five changes. */
const MAX_SCREENED = 21;
const MAX_SEEDS = 8;

/** Returns a `problem` if the unchanged training fails. Rejects if `host.run` does. */
export async function explainTraining(
  experiment: Experiment,
  plan: RerunPlan,
  host: RerunHost,
): Promise<TrainingExplanation | { readonly problem: string }> {
  const reruns = await startReruns(experiment, plan, host);
  if ('problem' in reruns) return reruns;
  for (const change of plan.changes.slice(MAX_SCREENED)) reruns.skip(change, 'the limit of runs was reached');
  await tryChanges(reruns, plan.spec.seed, plan.changes.slice(0, MAX_SCREENED));
  const isRuined = plan.better !== null && reruns.unchanged.every(({ start, tail }) => tail >= start);
  if (isRuined && !reruns.judge().some(({ list, status }) => list === 'learning' && status !== 'small'))
    await tryChanges(reruns, plan.spec.seed, pairsOf(reruns).slice(0, Math.max(0, reruns.nLeft() - MIN_SEEDS + 1)));
  await addSeeds(reruns, plan.spec.seed + MIN_SEEDS);
  return reruns.explanation();
}

/** Screens with the worst seed, because a divergence or a failure may be absent from the others. */
async function tryChanges(reruns: Reruns, firstSeed: number, changes: readonly ProposedChange[]): Promise<void> {
  const worse = (a: Rerun, b: Rerun): Rerun => (paceGain([b, a]) + learningGain([b, a]) > 0 ? b : a);
  const { seed } = reruns.unchanged.reduce(worse).outcome;
  await reruns.run(changes, { seed, repeat: 1 });
  const promising = reruns.judge().filter(({ status }) => status === 'promising');
  const chosen = CHANGE_LISTS.flatMap((list) => [...ranked(promising, list).entries()])
    .sort(([a], [b]) => a - b)
    .slice(0, Math.floor(reruns.nLeft() / (MIN_SEEDS - 1)))
    .map(([, { change }]) => change);
  await reruns.run(chosen, { seed: firstSeed, repeat: seed - firstSeed });
  await reruns.run(chosen, { seed: seed + 1, repeat: firstSeed + MIN_SEEDS - seed - 1 });
}

/** If each of two settings ruins the run, no single change helps. */
function pairsOf({ judge, unchanged }: Reruns): ProposedChange[] {
  const hasEffect = ({ runs: [{ outcome }] }: Judgement): boolean => {
    const before = unchanged.find((run) => run.outcome.seed === outcome.seed)!.outcome;
    return before.steps !== outcome.steps || before.loss !== outcome.loss;
  };
  const active = judge()
    .filter((one) => one.change.kind !== 'resource' && hasEffect(one))
    .map(({ change }) => change);
  const contains = (a: ProposedChange, b: ProposedChange): boolean =>
    a.edits[0].path.every((name, i) => name === b.edits[0].path[i]);
  return active.flatMap((second, index) =>
    active
      .slice(0, index)
      .filter((first) => !contains(first, second) && !contains(second, first))
      .map((first) => ({
        kind: first.kind === 'removal' ? second.kind : first.kind,
        label: `${first.label} with ${second.label}`,
        edits: [...first.edits, ...second.edits],
      })),
  );
}

/** Spends the remaining runs on large but uneven gains. All listed changes get these seeds, so that their means compare. */
async function addSeeds(reruns: Reruns, seed: number): Promise<void> {
  const candidates = reruns.judge().filter(({ status }) => status === 'large' || status === 'clear');
  const repeat = Math.min(MAX_SEEDS - MIN_SEEDS, Math.floor(reruns.nLeft() / (candidates.length + 1)));
  if (repeat === 0 || candidates.every(({ status }) => status === 'clear')) return;
  await reruns.extend(
    candidates.map(({ change }) => change),
    { seed, repeat },
  );
}
