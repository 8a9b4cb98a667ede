/** Finds the place of each change of a training's explanation, also in imported files. */

import { changeCandidates } from '../../language/editor/write/change/change-candidates.ts';
import { placesOfEdit } from '../../language/editor/write/change/setting-sites.ts';
import { importedFileOf, sourceRange } from '../../language/semantics/elaborate-file.ts';
import { applyEdits } from '../../language/syntax/source-tokens.ts';
import type { ChangePlace, PlaceQuestion } from '../../runtime/api/change-request.ts';
import type { SettingEdit } from '../../runtime/api/training-explanation.ts';
import type { OffsetEdit } from '../../runtime/api/write-request.ts';
import { trainingId } from '../../runtime/operations/explain/training/training-id.ts';
import { type ChangeServices, type FoundPoint, readPoints, runnableIn, trainingsOf } from './find-point.ts';

interface Alternative {
  readonly place: ChangePlace;
  /** Make the change at this place. */
  readonly edits: readonly OffsetEdit[] | undefined;
}

export async function locateChanges(
  question: PlaceQuestion,
  services: ChangeServices,
): Promise<readonly (ChangePlace | null)[]> {
  const { results } = await readPoints(question, services, (point, [edit]) => ({
    point,
    alternatives: alternativesOf(point, edit),
  }));

  /** Of the branches of a condition, only the right one affects the point. */
  async function choose(
    { index, spec }: FoundPoint,
    alternatives: readonly Alternative[],
  ): Promise<ChangePlace | null> {
    for (const { place, edits } of alternatives.length > 1 ? alternatives : []) {
      if (!edits) continue;
      const experiments = runnableIn(await services.analyze(applyEdits(question.text, edits), question.uri));
      const points = trainingsOf(
        experiments.find(({ name }) => name === question.experiment),
        question.axes,
      );
      if (points.some((point) => point.index === index && trainingId(point.spec) !== trainingId(spec))) return place;
    }
    return (alternatives.find(({ edits }) => !edits) ?? alternatives.at(0))?.place ?? null;
  }

  return Promise.all(results.map((found) => (found ? choose(found.point, found.alternatives) : null)));
}

function alternativesOf(point: FoundPoint, edit: SettingEdit): readonly Alternative[] {
  // The statements of an edited body have other numbers.
  if ('statements' in edit && !point.isSame) return [];
  const candidates = changeCandidates(point, [edit]).filter(({ form }) => form === 'inPlace');
  return placesOfEdit(point, edit).map((node) => ({
    place: { ...importedFileOf(node, point.experiment.node), place: sourceRange(node) },
    edits: candidates.find(({ edits }) => edits[0].node === node)?.edits,
  }));
}
