/**
 * Draws the charts of stored results with other options, for the results panel. Records are read once, also those of a
 * run that goes on.
 */
import type { ChartChoice } from '../../api/chart.ts';
import type { Experiment } from '../../api/plan.ts';
import type { ChartModel, ExperimentReport } from '../../api/report.ts';
import type { RunRecord } from '../../api/run.ts';
import type { UnfinishedRecord } from '../../api/unfinished.ts';
import { createRecordReader } from '../../base/records/decode.ts';
import type { WrittenChart } from '../../report/charts/chosen-chart.ts';
import type { View } from '../../report/search/views.ts';
import { drawChosenWithUnfinished } from '../../report/unfinished/chosen.ts';
import { bareExperiment, runsOfReport } from './bare-experiment.ts';
import { experimentOf } from './read-results.ts';

/** New results, or further records of the last ones. */
export type RedrawnResults =
  | { readonly records: string; readonly isNew: boolean }
  /** For results without records. */
  | { readonly report: ExperimentReport };

export interface Redraw {
  readonly results: RedrawnResults;
  readonly experiment: string;
  /** The experiment after an edit of its file, if it draws the results now. */
  readonly edited?: Experiment;
  readonly running?: readonly UnfinishedRecord[] | undefined;
  readonly chart: WrittenChart;
  readonly choice: ChartChoice;
}

export function createRedrawer(): (asked: Redraw) => ChartModel {
  let reader = createRecordReader();
  let records: RunRecord[] = [];
  let stored: Experiment | undefined;

  function runsIn(results: RedrawnResults, name: string, edited: Experiment | undefined): View {
    if ('report' in results) return runsOfReport(results.report);
    if (results.isNew) [reader, records, stored] = [createRecordReader(), [], undefined];
    for (const record of reader.push(results.records)) if (record.experiment === name) records.push(record);
    const header = records.find((record) => record.type === 'header');
    if (!header) throw new Error(`there are no results of \`${name}\``);
    stored ??= experimentOf(header)?.experiment;
    const experiment = edited ?? stored;
    return experiment ? { experiment, records } : bareExperiment(header, records);
  }

  return ({ results, experiment, edited, running = [], chart, choice }) => {
    const view = runsIn(results, experiment, edited);
    return drawChosenWithUnfinished(chart, choice, { ...view, records: [...view.records, ...running] });
  };
}
