/** Compares stored runs of one point each. What changed between them is one more `vary` line. */
import type { Criterion } from '../../../api/comparison.ts';
import { pointsOfReport } from '../../../charts/tables/seed-means.ts';
import { type Comparison, compare, isTrainingLoss, type Measure, otherLosses, TEST_ACCURACY } from '../compare.ts';
import type { Field } from '../field.ts';
import { changesWork, partAt, roleOf } from '../roles.ts';
import { criterionOfColumn, type StoredRun, scoreOfPoint, totalCriterion } from './stored-run.ts';

export const hasOnePoint = ({ report: { progress, searches } }: StoredRun): boolean =>
  !searches && progress.total === (progress.seeds ?? 1);

export function compareSinglePoints(runs: readonly StoredRun[], criterion: Criterion): Comparison {
  const points = runs.map(({ report }) => pointsOfReport(report)[0]);
  const ownRanking = (i: number) => runs[i].report.comparison?.criteria[0].conditions[0];
  const measureOf = (by: Criterion): Measure => ({
    criterion: by,
    scoreAt(i) {
      const score = scoreOfPoint(runs[i].report, points[i], by);
      return score && ownRanking(i)?.ranking[0]?.shortfall === 'unfit' ? { ...score, shortfall: 'unfit' } : score;
    },
    levelAt: (i) => (by.form === 'target' ? ownRanking(i)?.level : undefined),
  });
  const isFinal = criterion.form === 'final';
  const total = isFinal ? totalCriterion(runs) : undefined;
  // Steps on batches of different sizes are no common cost.
  const hasUnequalSteps = total?.quantity.unit === '' && runs[0].changes.some(({ path }) => partAt(path) === 'batch');
  const progress =
    !total || hasUnequalSteps
      ? undefined
      : { total: measureOf(total), mayDecide: true, curvesAt: (i: number) => runs[i].curves ?? [] };
  const others = (isFinal ? otherLosses(criterion.quantity.label) : [])
    .flatMap((name) => criterionOfColumn(runs, name) ?? [])
    .map((column) => measureOf({ ...column, form: 'final' }));
  const tested = isTrainingLoss(criterion.quantity.label) ? criterionOfColumn(runs, TEST_ACCURACY) : undefined;
  const testAccuracy = tested && measureOf({ ...tested, form: 'final' });
  return compare(fieldOf(runs), { main: measureOf(criterion), progress, others, testAccuracy });
}

function fieldOf(runs: readonly StoredRun[]): Field {
  const line = runs[0].changes.map(({ path, isNamed }) => ({
    name: path,
    isNamed,
    paths: [path],
    parts: new Set([partAt(path)]),
  }));
  const haveOwnTasks = line.some(changesWork);
  const areRivals = !haveOwnTasks && roleOf(line) !== 'condition';
  const positions = runs.flatMap(({ position }) => position ?? []);
  const isNumeric = positions.length === runs.length;
  return {
    candidates: areRivals ? ['run'] : [],
    conditions: areRivals ? [] : ['run'],
    haveOwnTasks,
    groups: [[...runs.keys()]],
    noun: 'runs',
    nameOf: (i) => runs[i].name,
    valuesOf: (i) => ({ run: runs[i].name }),
    numericAxes: isNumeric ? [{ name: positions[0].name, positionOf: (i) => positions[i].value }] : [],
  };
}
