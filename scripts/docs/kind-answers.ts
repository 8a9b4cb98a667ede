/** Runs the experiments with which the pages of kinds begin. */
import { pathToFileURL } from 'node:url';
import { experimentOfKind } from '../../cli/reference/experiments/experiment-of-kind.ts';
import { isDescribed } from '../../cli/reference/family-page.ts';
import { readImported, readImportedBytes } from '../../driver/read-imported.ts';
import { createAnalyzer } from '../../language/analyze.ts';
import { referencePathOf } from '../../language/docs/reference-paths.ts';
import type { AnyDescriptor } from '../../runtime/api/descriptor.ts';
import { runExperiment } from '../../runtime/operations/run-experiment.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { createReport } from '../../runtime/report/create-report.ts';
import { headlineOf } from '../../runtime/report/notes/headline.ts';

const analyze = createAnalyzer(builtinCatalog, readImported, readImportedBytes);

/**
 * The answers by the path of the page. An experiment that needs PyTorch has none.
 * @throws Error if the checker warns about an experiment, or a run fails.
 */
export async function answersOfKinds(kinds: readonly AnyDescriptor[]): Promise<ReadonlyMap<string, string>> {
  const answers = new Map<string, string>();
  for (const kind of kinds) {
    const text = experimentOfKind(kind);
    if (text === undefined || text.includes('.py"')) continue;
    const page = referencePathOf({ ...kind, of: '', record: kind });
    const { planned, issues } = await analyze(text, pathToFileURL('examples/page.syncline').href);
    const fault = issues.find(({ severity }) => severity === 'error' || severity === 'warning');
    if (!planned || fault) throw new Error(`the experiment of ${page}: ${fault?.message}`);
    const [experiment] = planned.plan.experiments;
    const report = createReport(experiment, [...runExperiment(experiment, builtinCatalog)]);
    const { answer } = headlineOf(report);
    if (report.failures.length > 0 || !answer) throw new Error(`the experiment of ${page} has no result: ${answer}`);
    if (isDescribed(kind)) answers.set(page, answer);
  }
  return answers;
}
