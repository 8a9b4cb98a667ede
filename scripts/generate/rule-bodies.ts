/** Compiles the texts of the update rules that run on a device, because the process of a run has no parser. */
import { readKindTexts } from '../../driver/pytorch/built-in-kinds.ts';
import { createAnalyzer } from '../../language/analyze.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';

/** The JSON of each body, by the name of its kind. */
export async function compileRuleBodies(): Promise<Readonly<Record<string, string>>> {
  const texts = await readKindTexts(builtinCatalog, createAnalyzer(builtinCatalog));
  const rules = builtinCatalog.kinds.filter(({ onDevice }) => onDevice === 'text');
  return Object.fromEntries(rules.map((rule) => [rule.name, JSON.stringify(texts.get(rule)?.[0])]));
}
