/** Checks a text, runs its experiments in this thread, and returns their reports. */

import assert from 'node:assert/strict';
import { createAnalyzer } from '../../../../language/analyze.ts';
import type { Catalog } from '../../../../runtime/api/descriptor.ts';
import type { ExperimentReport } from '../../../../runtime/api/report.ts';
import { runExperiment } from '../../../../runtime/operations/run-experiment.ts';
import { searchInThread } from '../../../../runtime/operations/search/search-in-thread.ts';
import { builtinCatalog } from '../../../../runtime/plugins/catalog.ts';
import { createReport } from '../../../../runtime/report/create-report.ts';
import { analyze } from '../../marks.ts';

/** Fails for an error, and for a claim that does not hold. With `mayFail`, runs may fail. */
export async function reportsOfText(
  text: string,
  { catalog = builtinCatalog, mayFail = false }: { catalog?: Catalog; mayFail?: boolean } = {},
): Promise<ExperimentReport[]> {
  const { issues, planned } = await (catalog === builtinCatalog
    ? analyze(text)
    : createAnalyzer(catalog)(text, 'memory:/test.syncline'));
  const lines = text.split('\n');
  const errors = issues.filter(({ severity }) => severity === 'error');
  assert.deepEqual(
    errors.map(({ message, place }) => `${message}: ${lines[place.startLine].trim().slice(0, 100)}`),
    [],
  );
  // A plan reaches its runner as JSON.
  const plan = JSON.parse(JSON.stringify(planned?.plan)) as NonNullable<typeof planned>['plan'];
  return plan.experiments.map((experiment) => {
    const report = createReport(experiment, [
      ...(experiment.search ? searchInThread : runExperiment)(experiment, catalog),
    ]);
    if (!mayFail) assert.deepEqual([...report.failures, ...report.expectations.filter(({ passed }) => !passed)], []);
    return report;
  });
}
