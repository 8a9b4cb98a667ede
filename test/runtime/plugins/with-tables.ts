/** Checks and runs a text whose data files are in memory. */
import assert from 'node:assert/strict';
import { createAnalyzer } from '../../../language/analyze.ts';
import { runExperiment } from '../../../runtime/operations/run-experiment.ts';
import { builtinCatalog } from '../../../runtime/plugins/catalog.ts';
import { createReport } from '../../../runtime/report/create-report.ts';

/** `files` has the content of each file by its name. */
export function withTables(files: Readonly<Record<string, string>>) {
  const analyzer = createAnalyzer(builtinCatalog, async (uri) => files[uri.slice(uri.lastIndexOf('/') + 1)]);
  const analyze = (text: string) => analyzer(text, 'file:///a.syncline');
  async function run(text: string) {
    const { planned, issues } = await analyze(text);
    assert.ok(planned, issues[0]?.message);
    const [experiment] = planned.plan.experiments;
    return { experiment, records: [...runExperiment(experiment, builtinCatalog)] };
  }
  return {
    issuesOf: async (text: string) => (await analyze(text)).issues,
    /** The report of the first experiment. */
    async reportOf(text: string) {
      const { experiment, records } = await run(text);
      return createReport(experiment, records);
    },
    runsOf: async (text: string) => (await run(text)).records.filter((record) => record.type === 'summary'),
  };
}
