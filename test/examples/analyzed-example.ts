/**
 * The issues and the plan of an example. Several test files need them, so each example is checked once in a process.
 */
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { readImported, readImportedBytes, readImportedFolder } from '../../driver/read-imported.ts';
import { type Analysis, createAnalyzer } from '../../language/analyze.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { FOLDER_OF_EXAMPLES } from '../../scripts/site/examples-of-page.ts';

const analyze = createAnalyzer(builtinCatalog, readImported, readImportedBytes, readImportedFolder);
const known = new Map<string, Promise<Analysis>>();

function analyzedOnce(text: string, path: string): Promise<Analysis> {
  const analysis = known.get(path + text) ?? analyze(text, pathToFileURL(path).href);
  known.set(path + text, analysis);
  return analysis;
}

/** `file` is a name in the folder `examples`. */
export const analyzedExample = (file: string): Promise<Analysis> =>
  analyzedOnce(readFileSync(`examples/${file}`, 'utf8'), `examples/${file}`);

/** `text` is an example of a page, which can import the files of `examples`. */
export const analyzedInManual = (text: string): Promise<Analysis> =>
  analyzedOnce(text, `${FOLDER_OF_EXAMPLES}/page.syncline`);
