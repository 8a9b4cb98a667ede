/** The points with which a stored run enters a comparison of runs. They are those of the table of its own answer. */
import { type ExperimentReport, OUTCOME, type PointValues, type ReportColumn } from '../../../api/report.ts';
import { hasAxisValues } from '../../../charts/tables/point-key.ts';
import { pointsOfReport, type ReportPoint, type Row } from '../../../charts/tables/seed-means.ts';
import { differsBetweenRows } from '../../../charts/tables/table-columns.ts';
import { describeOutcomes, isIncomplete, type Outcome } from '../../statistics/outcomes.ts';
import type { RunCurve } from '../arrivals.ts';
import type { StoredRun } from './stored-run.ts';
import { createPointNames } from './sweep-changes.ts';

export interface Entrant {
  /** For a tuned run, with the rows of its fresh seeds. */
  readonly report: ExperimentReport;
  /** Absent if the only point of a run has no result. */
  readonly point: ReportPoint | undefined;
  /** The values of its axes, without the seed. */
  readonly axes: PointValues;
  /** Empty if nothing competes within the run. */
  readonly candidate: string;
  /** `lr = 0.1`; empty if nothing is tuned. */
  readonly tuned: string;
  /** The same, as values. */
  readonly chosen: PointValues | undefined;
  readonly curves: readonly RunCurve[];
  readonly level: number | undefined;
  readonly isUnfit: boolean;
}

export const hasOnePoint = ({ report: { progress, searches } }: StoredRun): boolean =>
  !searches && progress.total === (progress.seeds ?? 1);

/** Without a comparison, all axes of a grid are conditions, and those of a search are tuned. */
export function axesByRole(report: ExperimentReport): Record<'candidates' | 'conditions' | 'tuned', ReportColumn[]> {
  const { comparison, searches, rows } = report;
  const axes = report.axes.filter(({ name }) => name !== 'seed');
  const [first] = comparison?.criteria[0].conditions ?? [];
  const candidates = axes.filter(({ name }) => comparison?.candidates.includes(name));
  const tuned = axes.filter(({ name }) => (first ? name in (first.ranking[0]?.tuned ?? {}) : searches));
  const conditions = axes.filter(
    (axis) => !candidates.includes(axis) && !tuned.includes(axis) && differsBetweenRows(rows, axis.name),
  );
  return { candidates, conditions, tuned };
}

export function entrantsOf(run: StoredRun): readonly Entrant[] {
  const { comparison, searches = [] } = run.report;
  const { candidates, tuned } = axesByRole(run.report);
  const ranked = (comparison?.criteria[0].conditions ?? []).flatMap(({ ranking, level }) =>
    ranking.map((one) => ({ ...one, level })),
  );
  const chosen = comparison ? ranked.map(({ point }) => point) : searches.map(({ best }) => best.at(0)?.axes);
  const report = tuned.length > 0 ? onFreshSeeds(run.report) : run.report;
  const points = pointsOfReport(report).filter(
    ({ runs: [row] }) => tuned.length === 0 || chosen.some((values) => values && hasAxisValues(row, values)),
  );
  const nameBy = createPointNames(report, points);
  return (hasOnePoint(run) ? [points.at(0)] : points).map((point) => {
    const row = point?.runs[0] ?? {};
    const own = ranked.find((one) => hasAxisValues(row, one.point ?? one.axes));
    const rival = ranked.find((one) => hasAxisValues(row, one.axes));
    return {
      report,
      point,
      axes: axesOf(report, row),
      candidate: point && candidates.length > 0 ? rival?.name || nameBy(point, candidates) : '',
      tuned: point ? nameBy(point, tuned) : '',
      chosen: tuned.length > 0 ? axesOf({ axes: tuned }, row) : undefined,
      curves: run.curves?.find((one) => hasAxisValues(row, one.axes))?.curves ?? [],
      level: own?.level,
      isUnfit: own?.shortfall === 'unfit',
    };
  });
}

const axesOf = ({ axes }: Pick<ExperimentReport, 'axes'>, row: Row): PointValues =>
  Object.fromEntries(
    axes.flatMap(({ name }) => (name === 'seed' || (row[name] ?? null) === null ? [] : [[name, row[name]]])),
  ) as PointValues;

/** The values of the tuning itself are too good, because they have chosen the settings. */
function onFreshSeeds(report: ExperimentReport): ExperimentReport {
  if (!report.freshRows) return report;
  const fresh = { ...report, rows: report.freshRows, failures: [], statistics: [] };
  const points = pointsOfReport(fresh);
  const statistics = points.flatMap(({ runs }) => {
    const outcomes = runs.flatMap((row) => (typeof row[OUTCOME] === 'string' ? (row[OUTCOME] as Outcome) : []));
    return outcomes.some(isIncomplete)
      ? { axes: axesOf(report, runs[0]), outcome: describeOutcomes(outcomes), columns: {} }
      : [];
  });
  const seeds = Math.max(...points.map(({ nRows }) => nRows));
  return { ...fresh, statistics, progress: { ...report.progress, seeds } };
}
