/** Explains the last two points of the README's first experiment, so that the quoted text comes from the product. */
import { withTables } from '../../cli/reference/formats-page.ts';
import { createAnalyzer } from '../../language/analyze.ts';
import type { AllReduceSpec } from '../../runtime/api/run.ts';
import { expand } from '../../runtime/operations/expand.ts';
import { explainPoint } from '../../runtime/operations/explain/explain-point.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { comparisonText } from '../../runtime/report/explanation/comparison-text.ts';
import { examplesOf } from '../site/examples-of-page.ts';

/** The README with the current explanation. */
export async function explainedReadme(readme: string): Promise<string> {
  const [{ text }] = examplesOf(readme);
  const { planned } = await createAnalyzer(builtinCatalog)(text, 'memory:/readme.syncline');
  if (!planned) throw new Error('the first experiment of README.md has errors');
  const points = expand(planned.plan.experiments[0]).slice(-2);
  const [first, second] = points.map(({ spec }) => {
    const explained = explainPoint(builtinCatalog, spec as AllReduceSpec);
    if (!explained.ok) throw new Error('the first experiment of README.md cannot be explained');
    const { explanation } = explained.value;
    return { ...explanation, name: explanation.algorithm };
  });
  return withTables(readme, { explanation: `> ${comparisonText(first, second)}` });
}
