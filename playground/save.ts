/** Saves results and charts in the file formats that VS Code offers. */

import { askOfPoint } from '../browser/ask-workers.ts';
import type { PointQuestion } from '../browser/tasks.ts';
import { chartFileName, dataFileName } from '../client/panel/file-name.ts';
import {
  MODEL_FORMATS,
  MODEL_PROMPT,
  modelCsv,
  newRowsFile,
  rowAt,
  UNFINISHED_RUN,
} from '../client/panel/model-formats.ts';
import type { ShownCharts } from '../client/panel/page-charts.ts';
import { POINT_FORMATS } from '../client/panel/point-formats.ts';
import { defaultsOf } from '../runtime/api/descriptor.ts';
import type { ExporterDescriptor } from '../runtime/api/exporter.ts';
import type { Experiment } from '../runtime/api/plan.ts';
import type { ExperimentReport } from '../runtime/api/report.ts';
import type { ModelTable } from '../runtime/api/trained-model.ts';
import { withoutEarlierRun } from '../runtime/charts/drawing/without-earlier-run.ts';
import { choicesToSave, widthsOf } from '../runtime/charts/files/chart-formats.ts';
import { markUnfinished } from '../runtime/charts/files/mark-unfinished.ts';
import { exportersFor } from '../runtime/plugins/exporters.ts';
import { choose } from './choose.ts';
import { startWorker } from './workers.ts';

export interface SaveRequest {
  readonly report: ExperimentReport;
  /** The source text of the run. */
  readonly source: string;
  readonly experiment: string;
  /** Index of a chart; `undefined` saves all results. */
  readonly chart: number | undefined;
  readonly shown: ShownCharts;
}

export async function askToSave(request: SaveRequest): Promise<void> {
  if (request.chart === undefined) {
    const exporter = await choose('Save the results as', exportersFor(request.report));
    if (exporter) await saveData(exporter, request);
  } else {
    await saveChart(request.chart, request);
  }
}

/** Saves the messages of one point in a format of another program. */
export async function askToSavePoint(experiment: Experiment, question: PointQuestion): Promise<void> {
  const formats = POINT_FORMATS.map((one) => ({ ...one, name: one.label, summary: one.detail }));
  const chosen =
    formats.find(({ format }) => format === question.file) ??
    (await choose('Save the messages of the point as', formats));
  if (!chosen) return;
  const { format, extension } = chosen;
  const answer = await askOfPoint(startWorker, experiment, { ...question, file: format });
  if ('problem' in answer) alert(answer.problem);
  else download(answer.text, dataFileName(`${experiment.name}-${format}`, extension));
}

/** Repeats one training run, and saves its weights or predictions. */
export async function askToSaveModel(
  experiment: Experiment,
  report: ExperimentReport | null | undefined,
  axes: PointQuestion['axes'],
): Promise<void> {
  const recorded = rowAt(report, axes);
  if (!recorded) return alert(UNFINISHED_RUN);
  const formats = MODEL_FORMATS.map((one) => ({ ...one, name: one.label, summary: one.detail }));
  const { table, needsRows } = (await choose(MODEL_PROMPT, formats)) ?? {};
  const file = needsRows && (await askForFile());
  if (!table || (needsRows && !file)) return;
  const on =
    file &&
    (await newRowsFile(
      file.name,
      file.arrayBuffer().then((buffer) => new Uint8Array(buffer)),
    ));
  if (on && 'problem' in on) return alert(on.problem);
  const answer = await withProgress(`Repeating a run of ${experiment.name}`, (signal, show) =>
    askOfPoint(
      startWorker,
      experiment,
      { axes, model: { table, recorded, ...(on && { on }) } },
      signal,
      ({ done, total }) => show(done / total),
    ),
  );
  if (!answer) return;
  if ('problem' in answer) return alert(answer.problem);
  const model = JSON.parse(answer.text) as ModelTable;
  download(modelCsv(model), dataFileName(`${experiment.name}-${table}`, 'csv'));
  if (on && model.notes.length > 0) alert(model.notes.join('\n'));
}

/** `undefined` if the user cancels. */
function askForFile(): Promise<File | undefined> {
  const input = Object.assign(document.createElement('input'), { type: 'file' });
  return new Promise((resolve) => {
    for (const event of ['change', 'cancel']) input.addEventListener(event, () => resolve(input.files?.[0]));
    input.click();
  });
}

async function saveData(exporter: ExporterDescriptor, { report, source, experiment, shown }: SaveRequest) {
  const { params, extension, drawsCharts } = exporter;
  const charts = drawsCharts ? await shown.models() : undefined;
  const saved = charts?.length ? { ...report, charts: charts.map(withoutEarlierRun) } : report;
  download(exporter.write(defaultsOf(params) as never, saved, { source }), dataFileName(experiment, extension));
}

async function saveChart(index: number, { experiment, report, shown }: SaveRequest) {
  const chart = (await shown.models())?.[index];
  const choice = chart && (await choose('Save the chart as', choicesToSave(markUnfinished(chart, report))));
  if (!choice) return;
  const { format, model } = choice;
  const { write, extension, isPicture } = format;
  const widths = widthsOf(model);
  const figure = isPicture && widths.length > 1 ? (await choose('Width of the figure', widths))?.chart : model;
  const content = figure && (write ? write(figure) : await shown.image(index, figure.width));
  if (content) download(content, chartFileName(experiment, model.title, index, extension));
}

function download(content: string | Uint8Array, name: string): void {
  const url = URL.createObjectURL(new Blob([content as string | Uint8Array<ArrayBuffer>]));
  const link = document.createElement('a');
  link.href = url;
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(url), 10_000);
}

/** Shows a dialog while `work` runs; `undefined` if the user cancels it. */
async function withProgress<T>(
  title: string,
  work: (signal: AbortSignal, show: (share: number) => void) => Promise<T>,
): Promise<T | undefined> {
  const dialog = Object.assign(document.createElement('dialog'), { className: 'choose', ariaLabel: title });
  const heading = Object.assign(document.createElement('h2'), { textContent: title });
  const bar = Object.assign(document.createElement('progress'), { ariaLabel: title });
  const cancel = Object.assign(document.createElement('button'), { type: 'button', textContent: 'Cancel' });
  const abort = new AbortController();
  cancel.addEventListener('click', () => dialog.close());
  dialog.addEventListener('close', () => abort.abort());
  dialog.append(heading, bar, cancel);
  document.body.append(dialog);
  dialog.showModal();
  try {
    const result = await work(abort.signal, (share) => bar.setAttribute('value', String(share)));
    return abort.signal.aborted ? undefined : result;
  } finally {
    dialog.remove();
  }
}
