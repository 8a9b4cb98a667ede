/** Finds an explained point in a text that may have been edited since its run. */

import type { Analysis, Analyze } from '../../language/analyze.ts';
import { elaborated } from '../../language/document-analysis.ts';
import type { WrittenPoint } from '../../language/editor/write/change/setting-sites.ts';
import { unaffectedExperiments } from '../../language/semantics/unaffected-experiments.ts';
import type { PlaceQuestion } from '../../runtime/api/change-request.ts';
import type { Catalog } from '../../runtime/api/descriptor.ts';
import { isOperation } from '../../runtime/api/operations.ts';
import type { Experiment } from '../../runtime/api/plan.ts';
import type { AxisValue, TrainSpec } from '../../runtime/api/run.ts';
import type { SettingEdit } from '../../runtime/api/training-explanation.ts';
import { EvaluationError } from '../../runtime/base/expr/evaluation-error.ts';
import { createExpansion, triedAt } from '../../runtime/operations/expand.ts';
import { applyEdits, valueAt } from '../../runtime/operations/explain/training/apply-edits.ts';
import { trainingId } from '../../runtime/operations/explain/training/training-id.ts';

export interface ChangeServices {
  readonly catalog: Catalog;
  readonly analyze: Analyze;
}

export interface SweepPoint {
  readonly index: number;
  readonly axes: Readonly<Record<string, AxisValue>>;
  readonly spec: TrainSpec;
}

export interface FoundPoint extends WrittenPoint {
  /** Whether it equals the explained training, except perhaps in the settings of the change. */
  readonly isSame: boolean;
}

/** The experiments that no error affects. */
export const runnableIn = ({ planned, partial }: Analysis): readonly Experiment[] =>
  (planned ?? partial?.planned)?.plan.experiments ?? [];

/** Omits points without a value. Of a search, it returns only the trial with these axis values. */
export function trainingsOf(experiment: Experiment | undefined, axes: PlaceQuestion['axes']): readonly SweepPoint[] {
  if (!experiment) return [];
  const { nPoints, axesAt, specAt } = createExpansion(experiment.search ? triedAt(experiment, axes) : experiment, {
    sha256: () => '',
  });
  return Array.from({ length: nPoints }).flatMap((_, index) => {
    try {
      const spec = specAt(index, 0);
      return isOperation('train', spec) ? [{ index, axes: axesAt(index), spec }] : [];
    } catch (error) {
      if (error instanceof EvaluationError) return [];
      throw error;
    }
  });
}

/** Calls `read` for each change whose point exists, while the syntax trees are linked. */
export async function readPoints<Result>(
  question: PlaceQuestion,
  { analyze, catalog }: ChangeServices,
  read: (point: FoundPoint, edits: readonly SettingEdit[]) => Result,
): Promise<{ readonly experiments: readonly Experiment[]; readonly results: readonly (Result | undefined)[] }> {
  let results: readonly (Result | undefined)[] = question.changes.map(() => undefined);
  const analysis = await analyze(question.text, question.uri, (document) => {
    const experiment = unaffectedExperiments(elaborated(document, catalog)).find(
      ({ plan }) => plan.name === question.experiment,
    );
    if (!experiment) return;
    const nOtherValues = ({ axes }: SweepPoint): number =>
      Object.entries(axes).filter(
        ([name, value]) => Object.hasOwn(question.axes, name) && question.axes[name] !== value,
      ).length;
    const points = trainingsOf(experiment.plan, question.axes).toSorted((a, b) => nOtherValues(a) - nOtherValues(b));
    const unchanged = points.find(({ spec }) => trainingId(spec) === question.trainingId);
    results = question.changes.map(({ edits }) => {
      const same =
        unchanged ?? points.find(({ spec }) => trainingId(withGivenValues(spec, edits)) === question.trainingId);
      const point = same ?? points.find((one) => nOtherValues(one) === 0);
      return point && read({ ...point, experiment, catalog, isSame: same !== undefined }, edits);
    });
  });
  return { experiments: runnableIn(analysis), results };
}

const withGivenValues = (spec: TrainSpec, edits: readonly SettingEdit[]): TrainSpec =>
  applyEdits(
    spec,
    edits.flatMap((edit) =>
      'given' in edit && edit.given !== undefined && valueAt(spec, edit.path) !== undefined
        ? [{ path: edit.path, value: edit.given }]
        : [],
    ),
  );
