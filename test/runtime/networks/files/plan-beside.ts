/** Plans experiments beside files in memory. */
import assert from 'node:assert/strict';
import { createAnalyzer } from '../../../../language/analyze.ts';
import type { Experiment } from '../../../../runtime/api/plan.ts';
import { builtinCatalog } from '../../../../runtime/plugins/catalog.ts';

let files: Readonly<Record<string, string>> = {};
let nFolders = 0;

const analyze = createAnalyzer(builtinCatalog, async (uri) => files[String(uri).split('/').at(-1)!]);

export function analyzeBeside(tables: typeof files, text: string): ReturnType<typeof analyze> {
  files = tables;
  return analyze(text, `file:///${nFolders++}/a.syncline`);
}

export async function planBeside(tables: typeof files, text: string): Promise<readonly Experiment[]> {
  const { planned, issues } = await analyzeBeside(tables, text);
  assert.ok(planned, issues.map(({ message }) => message).join('\n'));
  return planned.plan.experiments;
}
