/** Adds the time to a common level to a table, if it decides the comparison. No run has it as a metric. */
import type { ExperimentReport } from '../../api/report.ts';
import { boundKey } from '../../charts/tables/bound-marks.ts';
import { hasAxisValues } from '../../charts/tables/point-key.ts';
import { criterionText } from './sentences/phrases.ts';

/** `report` has one row per point. A point that the stored comparison omits gets an empty cell. */
export function withArrivalColumn(report: ExperimentReport): ExperimentReport {
  const main = report.comparison?.criteria[0];
  if (main?.form !== 'arrival') return report;
  const [level, ...otherLevels] = new Set(main.conditions.map((condition) => condition.level));
  const name = criterionText(main, otherLevels.length > 0 ? undefined : level);
  const arrivals = main.conditions.flatMap(({ at, ranking }) =>
    ranking
      .filter(({ shortfall }) => !shortfall)
      .map((one) => ({ ...one, axes: { ...at, ...one.axes, ...one.tuned } })),
  );
  const rows = report.rows.map((row) => {
    const { value = null, earliest } = arrivals.find(({ axes }) => hasAxisValues(row, axes)) ?? {};
    return { ...row, [name]: value, ...(earliest !== undefined && { [boundKey(name)]: 'upper' }) };
  });
  return { ...report, rows, metrics: [...report.metrics, { name, unit: main.quantity.unit }] };
}
