/** The summary table of a search: the best settings for each combination of the varied axes, and their results. */
import type { ExperimentReport, FoundPoint, ReportColumn, SearchResult, TableSummary } from '../../api/report.ts';
import { studentQuantile } from '../../base/expr/student-quantile.ts';
import { isWinner, joinTables, rangeOfEntry, summaryModel } from '../build/summary.ts';
import { isPartial } from '../drawing/search-answer.ts';
import { cellText, type Row } from './seed-means.ts';
import { type SummaryTable, summaryTable } from './summary-table.ts';

interface SearchRow extends Pick<SearchResult, 'nearest' | 'lowerBounds'> {
  readonly values: Row;
  readonly point?: FoundPoint;
}

/** With two goals, a search has a row for each point of its Pareto front. */
export function searchTable(searches: readonly SearchResult[], report: ExperimentReport): SummaryTable {
  const { axes, metrics } = report;
  const [{ goals }] = searches;
  const rows = searches.flatMap(({ at, best, nearest, lowerBounds }): SearchRow[] => {
    if (best.length === 0) return [{ values: { ...at, ...nearest?.axes }, nearest, lowerBounds }];
    if (goals.length > 1) return best.map((point) => ({ values: { ...at, ...point.axes }, point }));
    return [{ values: { ...at, ...best[0].axes }, point: best[0], lowerBounds }];
  });
  const isVaried = ({ name }: ReportColumn): boolean => Object.hasOwn(searches[0].at, name);
  const used = axes.filter(({ name }) => rows.some(({ values }) => values[name] !== undefined));
  const settings = [...used.filter(isVaried), ...used.filter((axis) => !isVaried(axis))];
  const nSeeds = rows.find(({ point }) => point?.fresh)?.point?.fresh?.nSeeds;
  const models = goals.map(({ label, unit, direction }, g) => {
    const entries = rows.map(({ values, point, nearest, lowerBounds }, row) => {
      const { intervals, outcome, nValid = 1 } = point?.fresh ?? {};
      const mean = point && !isPartial(point) ? point.values[g] : null;
      const std = intervals?.[g] ? (intervals[g] * Math.sqrt(nValid)) / studentQuantile(nValid - 1) : null;
      return {
        row,
        column: '',
        mean,
        std: mean === null ? null : std,
        outcome: mean === null ? (outcome ?? nearest?.outcome ?? 'no result') : undefined,
        ...rangeOfEntry(mean, lowerBounds?.[g]),
        leads: isWinner(report, label, values),
      };
    });
    const best = direction === 'minimize' ? 'lowest' : 'highest';
    const model = summaryModel(entries, {
      title: '',
      row: { label: '', unit: '' },
      value: { label, unit },
      best,
      digits: 3,
    });
    return { ...model, value: { ...model.value, shownAs: metrics.find(({ name }) => name === label)?.shownAs } };
  });
  const joined = joinTables(models);
  const results = summaryTable(joined, { ...(joined.summary as TableSummary), nSeeds }, 'names');
  const texts = [
    settings.map(({ name }) => name),
    ...rows.map(({ values }) =>
      settings.map((axis) => (values[axis.name] === undefined ? '–' : cellText(values, axis))),
    ),
  ];
  const found =
    goals.length > 1 ? 'Each row is a point of a Pareto front' : 'Each row has the best settings of a search';
  const isMixed = nSeeds !== undefined && rows.some(({ point }) => point && !point.fresh);
  const exception = isMixed ? ' Rows without ± have the value from the search.' : '';
  const standIns = rows.some(({ nearest }) => nearest)
    ? ' A search without a best point has the settings of its nearest trial.'
    : '';
  return {
    rows: results.rows.map(([, ...cells], r) => [...texts[r].map((text) => ({ text })), ...cells]),
    groupStarts: [],
    note: `${found}${nSeeds ? ', measured with fresh seeds' : ''}. ${results.note}${exception}${standIns}`,
  };
}
