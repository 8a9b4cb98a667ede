/** Checks and runs an experiment with data files in memory. */
import assert from 'node:assert/strict';
import { createAnalyzer } from '../../language/analyze.ts';
import type { Experiment } from '../../runtime/api/plan.ts';
import type { Cell, ExperimentReport } from '../../runtime/api/report.ts';
import type { SummaryRecord, TrainSpec } from '../../runtime/api/run.ts';
import type { ModelTableName } from '../../runtime/api/trained-model.ts';
import { specAt } from '../../runtime/operations/point-answer.ts';
import { runExperiment } from '../../runtime/operations/run-experiment.ts';
import { modelTable } from '../../runtime/operations/train/model-table.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { createReport } from '../../runtime/report/create-report.ts';

export type Files = Readonly<Record<string, string>>;

export function analyzerOf(files: Files): ReturnType<typeof createAnalyzer> {
  const read = async (uri: unknown): Promise<string> => files[String(uri).replace(/.*\//, '')];
  return createAnalyzer(builtinCatalog, read, async (uri) => new TextEncoder().encode(await read(uri)));
}

export const textOf = (training: string, declarations = ''): string =>
  `${declarations}\nexperiment e {\ntrain ${training}\n}`;

let current: Files = {};
/** Creating an analyzer takes longer than a test. */
const analyze = analyzerOf(new Proxy({}, { get: (_, name: string) => current[name] }));

export function checked(training: string, files: Files = {}, declarations = ''): ReturnType<typeof analyze> {
  current = files;
  return analyze(textOf(training, declarations), 'file:///e.syncline');
}

export async function planned(training: string, files: Files = {}, declarations = ''): Promise<Experiment> {
  const analysis = await checked(training, files, declarations);
  assert.ok(analysis.planned, JSON.stringify(analysis.issues));
  return analysis.planned.plan.experiments[0];
}

export function run(experiment: Experiment): { readonly runs: SummaryRecord[]; readonly report: ExperimentReport } {
  const records = [...runExperiment(experiment, builtinCatalog)];
  return { runs: records.filter((record) => record.type === 'summary'), report: createReport(experiment, records) };
}

/** A table of the first run by column, with its `notes`. */
export function tableOf(
  experiment: Experiment,
  table: ModelTableName,
  newRows?: string,
): Record<string, readonly Cell[]> {
  const on = newRows === undefined ? undefined : { name: 'new.csv', content: newRows };
  const { columns, rows, notes } = modelTable(builtinCatalog, experiment, specAt(experiment, {}) as TrainSpec, {
    table,
    on,
  });
  return { ...Object.fromEntries(columns.map((name, i) => [name, rows.map((row) => row[i])])), notes };
}

export function assertClose(found: readonly unknown[], expected: readonly unknown[]): void {
  assert.equal(found.length, expected.length);
  for (const [i, value] of expected.map(Number).entries())
    assert.ok(Math.abs(Number(found[i]) - value) <= 1e-7 * (1 + Math.abs(value)), `${found} against ${expected}`);
}
