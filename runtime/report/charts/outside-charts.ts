/** Builds charts of plugin kinds, once at the end of a run, in processes that load plugins. */

import type { Catalog } from '../../api/descriptor.ts';
import type { Experiment } from '../../api/plan.ts';
import type { ChartRecord, RunRecord } from '../../api/run.ts';
import { EvaluationError } from '../../base/expr/evaluate.ts';
import { collectResults } from '../results/results.ts';
import { shownIn } from '../search/create-search-report.ts';
import { chartData } from './chart-data.ts';
import { chartValues, isFromOutside } from './charts.ts';

/** Indices of the charts of plugin kinds. */
export const outsideCharts = (experiment: Experiment): readonly number[] =>
  experiment.charts.flatMap((chart, place) => (isFromOutside(chart) ? [place] : []));

/** `records` are all summaries and failures of the run. Errors are stored in the returned record. */
export function drawOutside(
  experiment: Experiment,
  place: number,
  records: readonly RunRecord[],
  catalog: Catalog,
): ChartRecord {
  const chart = experiment.charts[place];
  const record = { type: 'chart', experiment: experiment.name, chart: place } as const;
  const kind = catalog.find('chart', chart.kind);
  if (!kind) {
    const why = catalog.missing?.(chart.kind, 'chart');
    return { ...record, model: null, message: `there is no chart \`${chart.kind}\`${why ? `; ${why}` : ''}` };
  }
  try {
    const shown = experiment.search ? shownIn(chart, experiment, records) : { experiment, records };
    const results = collectResults(shown.experiment, shown.records);
    const values = chartValues(chart, results);
    return { ...record, model: kind.build(values as never, chartData(chart, kind, results, shown.experiment)) };
  } catch (error) {
    if (!(error instanceof EvaluationError)) throw error;
    return { ...record, model: null, message: error.message };
  }
}
