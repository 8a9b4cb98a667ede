/**
 * Draws charts of results with the options chosen in the panel. The thread that does this stays open for a while and
 * knows the records that it has read, so that the next choice is drawn at once.
 */
import type { ChartChoice } from '../../runtime/api/chart.ts';
import type { Experiment } from '../../runtime/api/plan.ts';
import type { ChartModel, ExperimentReport } from '../../runtime/api/report.ts';
import { completeLines } from '../../runtime/base/records/scan.ts';
import type { Redraw } from '../../runtime/host/records/redraw.ts';
import type { Asked } from '../../runtime/host/records/report-answer.ts';

export interface RedrawnRun {
  /** The same for all requests of a run. */
  readonly id: string;
  readonly report: ExperimentReport;
  /** All records so far; `undefined` if only the report is known. */
  readonly records?: string | undefined;
  /** The experiment after an edit of its file, if it draws the results now. */
  readonly edited?: Experiment | undefined;
  readonly running?: Redraw['running'];
  /** The chart as it is written, if `report` is from a later run. */
  readonly model?: ChartModel;
}

export interface ChartRedrawer {
  /** `chart` is the index in the report. `null` if there is no such chart. */
  draw(run: RedrawnRun, chart: number, choice: ChartChoice): Promise<ChartModel | null>;
  close(): void;
}

/** ms */
const LONGEST_IDLE = 60_000;

export function createChartRedrawer(start: () => Asked<Redraw, ChartModel>): ChartRedrawer {
  let thread: Asked<Redraw, ChartModel> | undefined;
  let read = { id: '', text: '' };
  let idle: ReturnType<typeof setTimeout> | undefined;

  const close = () => {
    clearTimeout(idle);
    thread?.close();
    thread = undefined;
    read = { id: '', text: '' };
  };
  const resultsOf = ({ id, records: text, report }: RedrawnRun): Redraw['results'] => {
    if (text === undefined) return { report };
    const records = completeLines(text);
    // The records of a finished run are stored again in the order of its runs.
    const isNew = read.id !== id || !records.startsWith(read.text);
    const known = isNew ? 0 : read.text.length;
    read = { id, text: records };
    return { records: records.slice(known), isNew };
  };

  return {
    async draw(run, place, choice) {
      const { report, edited, running, model = report.charts[place] } = run;
      if (!model) return null;
      thread ??= start();
      clearTimeout(idle);
      idle = setTimeout(close, LONGEST_IDLE);
      const { experiment } = report;
      const asked = { experiment, ...(edited && { edited }), running, chart: { place, model }, choice };
      const answer = await thread.ask({ results: resultsOf(run), ...asked });
      if (!('problem' in answer)) return answer;
      console.error(`the chart is not drawn: ${answer.problem}`);
      close();
      return null;
    },
    close,
  };
}
