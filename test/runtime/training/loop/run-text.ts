/** Runs the first experiment of a text, and returns its whole records. */
import assert from 'node:assert/strict';
import type { Experiment } from '../../../../runtime/api/plan.ts';
import type { SummaryRecord } from '../../../../runtime/api/run.ts';
import { createExperimentRun } from '../../../../runtime/operations/experiment-run.ts';
import { builtinCatalog } from '../../../../runtime/plugins/catalog.ts';
import { analyze, fullText } from '../../../language/marks.ts';

export async function experimentOf(lines: string, declarations = ''): Promise<Experiment> {
  const { planned, issues } = await analyze(`${declarations}\nexperiment e {\n${lines}\n}`);
  assert.deepEqual(issues.filter(({ severity }) => severity === 'error').map(fullText), [], lines);
  return planned!.plan.experiments[0];
}

export async function recordsOf(lines: string, declarations = ''): Promise<readonly SummaryRecord[]> {
  const run = createExperimentRun(await experimentOf(lines, declarations), builtinCatalog);
  return Array.from({ length: run.nRuns }, (_, i) => {
    const record = run.recordAt(i);
    if (record.type === 'failure') throw new Error(record.message);
    return record;
  });
}
