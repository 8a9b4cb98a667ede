/** Loads the comparison of stored runs, for a new panel or for one that a reload has restored. */
import * as vscode from 'vscode';
import type { ChartModel, ExperimentReport } from '../../runtime/api/report.ts';
import { runRows } from '../../runtime/host/runs/run-rows.ts';
import { mainMetric } from '../../runtime/host/runs/run-summary.ts';
import { createChartRedrawer } from '../panel/redraw-charts.ts';
import type { Platform } from '../platform.ts';
import type { StoredResults } from '../runs/results.ts';
import { runTextUri } from '../runs/run-texts.ts';
import { type ComparedRun, comparedRuns } from './compared-runs.ts';
import { hasOnePoint, joinReports } from './join-reports.ts';
import type { RunStore } from './run-store.ts';

/** `ResultsView.from` of a comparison. The fragment of its address has the ids of its runs. */
export const COMPARED = 'compared';

/** `undefined` if none of the runs has results. */
export async function loadComparison(
  ids: readonly string[],
  history: RunStore,
  platform: Pick<Platform, 'readStored' | 'startRedrawing'>,
): Promise<StoredResults | undefined> {
  const all = await history.list();
  const rows = runRows(all)
    .filter(({ id }) => ids.includes(id))
    .reverse();
  const reported = [];
  for (const row of rows) {
    const text = row.state === 'damaged' ? undefined : await history.readRecords(row.id);
    if (text) reported.push({ row, report: (await platform.readStored(text, row.file))[0].report });
  }
  if (reported.length === 0) return undefined;
  const compared = comparedRuns(reported);
  const joined = joinReports(compared);
  const report = { ...joined, charts: [...joined.charts, ...(await sweepCharts(compared, joined, platform))] };
  const missing = ids.filter((id) => !compared.some((run) => run.id === id));
  const note = missing.length > 0 ? `without results: ${missing.join(', ')}` : undefined;
  const [{ row: first }] = reported;
  const view = { experiment: report.experiment, file: first.file, state: 'done', problem: null } as const;
  return {
    uri: runTextUri(first.id, first.file).with({ fragment: compared.map(({ id }) => id).join() }),
    source: vscode.Uri.parse(all.find(({ id }) => id === first.id)?.source ?? ''),
    compared,
    view: { ...view, report, earlier: true, from: COMPARED, note },
  };
}

/** For runs of one point each: their main metric over the numeric setting with the most values. */
async function sweepCharts(
  runs: readonly ComparedRun[],
  report: ExperimentReport,
  { startRedrawing }: Pick<Platform, 'startRedrawing'>,
): Promise<readonly ChartModel[]> {
  const y = mainMetric(report)?.name;
  const valuesOf = (name: string) => new Set(report.rows.map((row) => row[name]));
  const [x] = runs[0].place
    .map(({ name }) => name)
    .filter((name) => [...valuesOf(name)].every((value) => typeof value === 'number'))
    .sort((a, b) => valuesOf(b).size - valuesOf(a).size);
  if (x === undefined || y === undefined || !runs.every(hasOnePoint)) return [];
  const axis = { label: '', unit: '', scale: 'linear' } as const;
  const empty: ChartModel = { kind: 'line', title: '', x: axis, y: axis, series: [] };
  const charts = createChartRedrawer(startRedrawing);
  const model = await charts.draw({ id: COMPARED, report, model: empty }, 0, { x, y }).finally(charts.close);
  return model ? [model] : [];
}
