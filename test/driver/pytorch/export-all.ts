/** Exports every experiment of a text in this process. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { createExporter, variantsOf } from '../../../driver/pytorch/export-experiment.ts';
import type { ExportSources, MethodExport } from '../../../driver/pytorch/export-method.ts';
import { createAnalyzer } from '../../../language/analyze.ts';
import { elaborated } from '../../../language/document-analysis.ts';
import type { TrainSpec } from '../../../runtime/api/run.ts';
import { readTemplates } from '../../../runtime/base/files/python-templates.ts';
import { builtinCatalog } from '../../../runtime/plugins/catalog.ts';

export const pythonTemplates = () => readTemplates((file) => readFileSync(`templates/pytorch/${file}`, 'utf8'));

const analyzeBuiltIn = createAnalyzer(builtinCatalog);

/** In the order of the text, each at its first point. */
export async function exportAll(
  text: string,
  catalog = builtinCatalog,
): Promise<readonly { readonly exported: MethodExport; readonly spec: TrainSpec }[]> {
  const analyze = catalog === builtinCatalog ? analyzeBuiltIn : createAnalyzer(catalog);
  let declarations: ExportSources['declarations'] = new Map();
  const { planned, issues } = await analyze(text, 'file:///mine.syncline', (document) => {
    ({ declarations } = elaborated(document, catalog));
  });
  const errors = issues.filter(({ severity }) => severity === 'error');
  assert.ok(planned, errors.map(({ message, place }) => `${text.split('\n')[place.startLine]}: ${message}`).join('\n'));
  const { support } = await pythonTemplates();
  const exporter = await createExporter({ file: 'mine.syncline', catalog, declarations, analyze, support });
  return planned.plan.experiments.map((experiment) => {
    const variants = variantsOf(experiment);
    if (typeof variants === 'string') assert.fail(variants);
    return { exported: exporter(experiment, variants[0]), spec: variants[0].spec };
  });
}
