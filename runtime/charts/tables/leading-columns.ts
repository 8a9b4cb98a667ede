/** The columns of the table of results in the panel and in HTML: the candidates and the criterion come first. */
import type { ExperimentReport, ReportColumn } from '../../api/report.ts';
import { equalWithinRounding } from '../../base/numbers/rounding.ts';
import { tableColumns, tellingAxes } from './table-columns.ts';

export interface LeadingColumns {
  readonly axes: readonly ReportColumn[];
  readonly metrics: readonly ReportColumn[];
  /** Metrics that are constant, 0, or equal to an earlier column. */
  readonly folded: readonly ReportColumn[];
}

export function leadingColumns(report: ExperimentReport): LeadingColumns {
  const { axes, rows, comparison } = report;
  const { asked, telling, folded } = tableColumns(report);
  const all = [...asked, ...telling, ...folded];
  const criteria = (comparison?.criteria ?? [])
    .flatMap(({ quantity, levelOf }) => [quantity.label, levelOf?.label])
    .flatMap((label) => all.filter(({ name }) => name === label));
  // A final loss is read together with the time that it took.
  const time = telling.filter(({ name }) => name === 'wallClock');
  const metrics = [...new Set([...criteria, ...(criteria.length > 0 ? time : []), ...asked])];
  for (const metric of [...time, ...telling]) {
    if (![...tellingAxes(report), ...metrics].some((shown) => shown === metric || areEqual(shown, metric, rows)))
      metrics.push(metric);
  }
  const candidates = axes.filter(({ name }) => comparison?.candidates.includes(name));
  return {
    axes: [...new Set([...candidates, ...axes])],
    metrics,
    folded: all.filter((metric) => !metrics.includes(metric)),
  };
}

/** In a single row, equal values can be a coincidence. */
function areEqual(first: ReportColumn, second: ReportColumn, rows: ExperimentReport['rows']): boolean {
  if (rows.length < 2 || first.unit !== second.unit) return false;
  return rows.every(({ [first.name]: a, [second.name]: b }) =>
    typeof a === 'number' && typeof b === 'number' ? equalWithinRounding(a, b) : a === b,
  );
}
