/** Checks an example of the manual, whose relative paths lead to the folder of the examples. */
import assert from 'node:assert/strict';
import { pathToFileURL } from 'node:url';
import { readImported, readImportedBytes } from '../../driver/read-imported.ts';
import { createAnalyzer } from '../../language/analyze.ts';
import type { PlannedFile } from '../../runtime/api/plan.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { FOLDER_OF_EXAMPLES } from '../../scripts/site/examples-of-page.ts';

const analyze = createAnalyzer(builtinCatalog, readImported, readImportedBytes);

export async function plannedFile(text: string): Promise<PlannedFile> {
  const { planned, issues } = await analyze(text, pathToFileURL(`${FOLDER_OF_EXAMPLES}/page.syncline`).href);
  return planned ?? assert.fail(issues.map(({ message }) => message).join('\n'));
}
