/** Answers the request `syncline/export`: the method of an experiment in the editor as Python files for PyTorch. */
import { URI, UriUtils } from 'langium';
import { areAlike, createExporter, modelFileOf, refusalText, variantsOf } from '../driver/pytorch/export-experiment.ts';
import { trainingScript } from '../driver/pytorch/training-script.ts';
import { createAnalyzer } from '../language/analyze.ts';
import type { Catalogs } from '../language/catalogs.ts';
import { elaborated } from '../language/document-analysis.ts';
import type { SynclineServices } from '../language/module.ts';
import { planDocument } from '../language/plan-request.ts';
import type { ExportAnswer, ExportQuestion } from '../runtime/api/export-request.ts';

export async function answerExport(
  { uri, experiment: name, point, method, templates }: ExportQuestion,
  services: Pick<SynclineServices, 'shared' | 'background'>,
  catalogs: Catalogs,
): Promise<ExportAnswer> {
  const address = URI.parse(uri);
  const { planned } = await planDocument(services, address, catalogs);
  const document = services.shared.workspace.LangiumDocuments.getDocument(address);
  const experiment = planned?.plan.experiments.find((one) => one.name === name);
  if (!document || !experiment) return { problem: `\`${name}\` has errors; fix them first` };
  const variants = variantsOf(experiment);
  if (typeof variants === 'string') return { problem: variants };
  const variant = point === undefined && !areAlike(variants) ? undefined : variants[point ?? 0];
  if (!variant) return { points: variants.map(({ label }) => label) };
  const catalog = catalogs(document);
  const exporter = await createExporter({
    file: address.path.split('/').at(-1) ?? '',
    catalog,
    declarations: elaborated(document, catalog).declarations,
    analyze: (...given) => createAnalyzer(catalog)(...given),
    support: templates.support,
  });
  const exported = exporter(experiment, variant);
  if ('refusals' in exported) return { problem: refusalText(name, exported.refusals) };
  const model = modelFileOf(variant.spec);
  const paths = { method, model: model ? UriUtils.relative(UriUtils.dirname(address), URI.parse(model)) : 'model.py' };
  const { python, nWorkers, notes } = exported;
  const script = trainingScript(templates.script, { experiment: name, variant, nWorkers, catalog, paths });
  return { python, script, nWorkers, notes };
}
