/** Notes on attacks that are weaker than their settings suggest, so that a method would look more robust than it is. */
import type { BoundKind } from '../../../api/descriptor.ts';
import type { Note } from '../../../api/note.ts';
import type { Problem } from '../../../api/problem.ts';
import type { AttackDescriptor, WorkersDescriptor } from '../../../api/team.ts';
import { descriptionNote, warningNote } from '../../../base/notes/note.ts';
import { createStream } from '../../../base/random/random-stream.ts';

/** Rounding is stated if it removes more than this part of the written fraction. `34%` for a third stays quiet. */
const ROUNDING = 0.05;

const percent = (fraction: number): string => `${Number((100 * fraction).toPrecision(3))} %`;

export function notesOnAttack(workers: BoundKind<WorkersDescriptor> | undefined, problem: Problem): readonly Note[] {
  if (!workers || workers.descriptor.source !== undefined) return [];
  const { nWorkers, nCorrupted } = workers.descriptor.facts(workers.values);
  if (!nCorrupted) return [];
  const { corrupted, attack } = workers.values;
  return [
    ...notesOnRounding(Number(corrupted), nCorrupted, nWorkers),
    ...notesOnKeptLabels(attack as BoundKind<AttackDescriptor>, problem, nCorrupted, nWorkers),
  ];
}

function notesOnRounding(written: number, nCorrupted: number, nWorkers: number): readonly Note[] {
  const actual = nCorrupted / nWorkers;
  if (!(actual < (1 - ROUNDING) * written)) return [];
  const text = `\`corrupted\` is rounded down from ${percent(written)} to ${percent(actual)}: ${nCorrupted} of ${nWorkers} workers`;
  return [descriptionNote('attack/rounded', text, { nCorrupted, nWorkers })];
}

/** Reversing an odd number of classes keeps the middle one, which may be the largest. */
function notesOnKeptLabels(
  { descriptor, values, label }: BoundKind<AttackDescriptor>,
  problem: Problem,
  nCorrupted: number,
  nWorkers: number,
): readonly Note[] {
  if (descriptor.changes !== 'labels' || descriptor.source !== undefined || !problem.data?.nClasses) return [];
  const setting = {
    nWorkers,
    nCorrupted,
    dimension: problem.dimension,
    layers: [],
    random: createStream(0, 0, 'attack'),
  };
  const { relabel } = descriptor.build(values, setting, problem);
  const { labels, nClasses } = problem.data;
  // An attack that merges classes is aimed at some of them, and keeps the others on purpose.
  if (new Set(Array.from({ length: nClasses }, (_, one) => relabel?.(one))).size < nClasses) return [];
  const kept = labels.filter((one) => relabel?.(one) === one).length / labels.length;
  if (!(kept > 0.5)) return [];
  const text = `\`${label}\` leaves ${percent(kept)} of the training labels unchanged, because it maps their class to itself; rename the classes to change their order, or choose another attack`;
  return [warningNote('attack/kept-labels', text, { kept })];
}
