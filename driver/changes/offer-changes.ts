/** Offers an edit for a listed change only if the edited text plans the training that was measured. */

import {
  type ChangeCandidate,
  changeCandidates,
  keptConstants,
} from '../../language/editor/write/change/change-candidates.ts';
import { lineEdits } from '../../language/fixes/changed-lines.ts';
import { applyEdits as editText } from '../../language/syntax/source-tokens.ts';
import type { ChangeOffer, ChangeQuestion } from '../../runtime/api/change-request.ts';
import type { KindValue } from '../../runtime/api/expr.ts';
import type { Experiment } from '../../runtime/api/plan.ts';
import type { TrainSpec } from '../../runtime/api/run.ts';
import type { SettingEdit } from '../../runtime/api/training-explanation.ts';
import { andList } from '../../runtime/base/text/and-list.ts';
import { applyEdits, valueAt } from '../../runtime/operations/explain/training/apply-edits.ts';
import { withScaledLinks } from '../../runtime/operations/explain/training/link-changes.ts';
import { trainingId } from '../../runtime/operations/explain/training/training-id.ts';
import { prepareNetwork } from '../../runtime/operations/prepare.ts';
import { count } from '../count.ts';
import {
  type ChangeServices,
  type FoundPoint,
  readPoints,
  runnableIn,
  type SweepPoint,
  trainingsOf,
} from './find-point.ts';

/** Each takes an analysis of the file. */
const MAX_CANDIDATES = 12;

export interface OfferServices extends ChangeServices {
  /** The names of the files that import this one. */
  readonly importers?: readonly string[];
}

interface Proposal {
  readonly point: FoundPoint;
  readonly settings: readonly SettingEdit[];
  readonly candidates: readonly ChangeCandidate[];
}

/** What an edit does besides giving the changed training. */
interface SideEffects {
  readonly nAddedPoints: number;
  readonly nChangedPoints: number;
  /** Other experiments, and lines of this one, as phrases. */
  readonly changedParts: readonly string[];
}

const refusal = (note: string): ChangeOffer => ({ action: 'none', note });

export async function offerChanges(question: ChangeQuestion, services: OfferServices): Promise<readonly ChangeOffer[]> {
  const { experiments, results } = await readPoints(
    question,
    services,
    (point, settings): Proposal => ({ point, settings, candidates: changeCandidates(point, settings) }),
  );
  const experiment = experiments.find(({ name }) => name === question.experiment);
  return Promise.all(
    results.map((proposal, index) => {
      if (question.changes[index].removesTask)
        return refusal('This explains the result, but changes the task or switches off the method.');
      if (!experiment) return refusal('The experiment has an error, or is no longer in the file.');
      if (experiment.search) return refusal('A search chooses its own points.');
      if (!proposal?.point.isSame) return refusal('The file no longer has this training. Run and explain it again.');
      return offerOf(question, services, experiments, proposal);
    }),
  );
}

async function offerOf(
  question: ChangeQuestion,
  services: OfferServices,
  before: readonly Experiment[],
  proposal: Proposal,
): Promise<ChangeOffer> {
  const { plan, node } = proposal.point.experiment;
  const isWanted = createMatcher(proposal);
  const points = trainingsOf(plan, question.axes);
  const existing = points.find(({ spec }) => isWanted(spec));
  if (existing) return { action: 'open', axes: existing.axes, note: 'The file already has this point.' };

  const weightOf = ({ changedParts, nChangedPoints }: SideEffects): number =>
    changedParts.length * points.length + nChangedPoints;
  let best: (SideEffects & ChangeCandidate) | undefined;
  for (const { edits, form } of proposal.candidates.slice(0, MAX_CANDIDATES)) {
    // A copy would take a declared name out of the charts.
    if (best && (weightOf(best) === 0 || form === 'copy')) break;
    const after = runnableIn(await services.analyze(editText(question.text, edits), question.uri));
    if (after.length !== before.length) continue;
    const edited = trainingsOf(
      after.find(({ name }) => name === plan.name),
      question.axes,
    );
    const changed = edited.some(({ spec }) => isWanted(spec)) && changedPoints(proposal, points, edited);
    if (!changed) continue;
    const effects = { ...changed, changedParts: changedParts(plan.name, before, after) };
    if (!best || weightOf(effects) < weightOf(best)) best = { ...effects, edits, form };
  }
  if (!best) return refusal('No simple edit of this file gives this point and keeps the others.');

  const { offset, end } = node.$cstNode!;
  const importers = best.edits.some(({ start }) => start < offset || start > end) ? (services.importers ?? []) : [];
  const hasOtherSeeds = plan.seed !== question.ownSeeds.seed || plan.repeat !== question.ownSeeds.repeat;
  const alsoChanged = [
    ...(best.nChangedPoints > 0 ? [count(best.nChangedPoints, 'other point')] : []),
    ...best.changedParts,
  ];
  const sentences = [
    best.form === 'copy' && 'Copies the declared call into the experiment.',
    best.nAddedPoints > 0 && `Adds ${count(best.nAddedPoints, 'point')}.`,
    alsoChanged.length > 0 && `Also changes ${andList(alsoChanged)}.`,
    ...keptConstants(proposal.point, best).map((name) => `Other lines keep the old value of \`${name}\`.`),
    importers.length > 0 && `Can affect ${andList(importers)}.`,
    hasOtherSeeds && 'The file now has other seeds.',
  ];
  return {
    action: 'apply',
    edits: best.edits.map(({ node: _, ...edit }) => edit),
    note: sentences.filter(Boolean).join(' '),
    preview: lineEdits(question.text, editText(question.text, best.edits))
      .map(({ text }) => text.trim())
      .join('\n'),
  };
}

/** Whether a training is the changed one. `10 * 1 Gbps` and `10 Gbps` in a body have different ids, so links are compared. */
function createMatcher({ point: { spec, catalog }, settings }: Proposal): (other: TrainSpec) => boolean {
  const wanted = applyEdits(
    spec,
    settings.map((edit) =>
      'statements' in edit
        ? { path: edit.path, value: withScaledLinks(catalog, valueAt(spec, edit.path) as KindValue, edit) }
        : edit,
    ),
  );
  const scaled = settings.find((edit) => 'statements' in edit);
  const idOf = (training: TrainSpec): string => {
    const topology = scaled && (valueAt(training, scaled.path) as KindValue | undefined);
    return trainingId(
      topology?.body && scaled
        ? applyEdits(training, [{ path: scaled.path, value: { ...topology, body: undefined } }])
        : training,
    );
  };
  const speedsOf = ({ topology }: TrainSpec): string | undefined => {
    const network = topology && prepareNetwork(catalog, topology);
    if (!network?.ok) return undefined;
    const { from, to, bandwidth, latency } = network.value;
    return [
      from,
      to,
      ...[bandwidth, latency].map((speeds) => Array.from(speeds, (speed) => speed.toPrecision(14))),
    ].join(' ');
  };
  const id = idOf(wanted);
  const speeds = scaled && speedsOf(wanted);
  return (other) => idOf(other) === id && (!scaled || speedsOf(other) === speeds);
}

/** `undefined` if the edit destroys the sweep: other points may only change if they had the same value. */
function changedPoints(
  { point, settings }: Proposal,
  before: readonly SweepPoint[],
  after: readonly SweepPoint[],
): Omit<SideEffects, 'changedParts'> | undefined {
  const kept = new Set(after.map(({ spec }) => trainingId(spec)));
  const changed = before.filter(({ index, spec }) => index !== point.index && !kept.has(trainingId(spec)));
  const hadSameValues = settings.every((edit) => {
    const valueIn = (spec: TrainSpec): string | undefined => {
      const value = valueAt(spec, edit.path);
      return JSON.stringify('statements' in edit ? (value as KindValue | undefined)?.body : value);
    };
    return changed.every(({ spec }) => [undefined, valueIn(point.spec)].includes(valueIn(spec)));
  });
  const nAddedPoints = after.length - before.length;
  return hadSameValues && nAddedPoints >= 0 ? { nAddedPoints, nChangedPoints: changed.length } : undefined;
}

function changedParts(name: string, before: readonly Experiment[], after: readonly Experiment[]): readonly string[] {
  const differ = (a: unknown, b: unknown): boolean => JSON.stringify(a) !== JSON.stringify(b);
  return before.flatMap((plan, index) => {
    if (plan.name !== name) return differ(plan, after[index]) ? [`the experiment \`${plan.name}\``] : [];
    return differ(plan.claims, after[index].claims) ? ['a claim'] : [];
  });
}
