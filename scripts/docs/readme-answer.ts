/** Runs the last experiment of the README, so that the answer below it comes from the product. */
import { withTables } from '../../cli/reference/formats-page.ts';
import { createAnalyzer } from '../../language/analyze.ts';
import { runExperiment } from '../../runtime/operations/run-experiment.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { createReport } from '../../runtime/report/create-report.ts';
import { examplesOf } from '../site/examples-of-page.ts';

/** The README with the current answer. */
export async function answeredReadme(readme: string): Promise<string> {
  const [{ text }] = examplesOf(readme).slice(-1);
  const { planned } = await createAnalyzer(builtinCatalog)(text, 'memory:/readme.syncline');
  const experiment = planned?.plan.experiments[0];
  if (!experiment) throw new Error('the last experiment of README.md has errors');
  const { answer } = createReport(experiment, [...runExperiment(experiment, builtinCatalog)]);
  if (!answer) throw new Error('the last experiment of README.md has no answer');
  return withTables(readme, { answer: `> ${answer.text}` });
}

export const withoutAnswer = (readme: string): string => withTables(readme, { answer: '' });
