// Runs the experiments with charts in guides and tutorials, writes their pictures, and links them. Run by `npm run docs`.
// `test/manual-answers.test.ts` fails if the committed pictures differ.
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import {
  CHARTS_FOLDER,
  type ChartFile,
  chartFilesOf,
  illustratedExamples,
  illustratedPages,
  withChartLinks,
} from '../../scripts/docs/example-charts.ts';
import { assertRuns } from './assert-claims.ts';
import { plannedFile } from './planned-file.ts';

rmSync(CHARTS_FOLDER, { recursive: true, force: true });
mkdirSync(CHARTS_FOLDER);
for (const page of illustratedPages()) {
  const files = new Map<number, readonly ChartFile[]>();
  for (const { piece, text } of illustratedExamples(page))
    files.set(piece, chartFilesOf(page, text, assertRuns(await plannedFile(text), builtinCatalog)));
  for (const { name, svg } of [...files.values()].flat()) writeFileSync(`${CHARTS_FOLDER}/${name}`, svg);
  writeFileSync(page, withChartLinks(readFileSync(page, 'utf8'), files));
}
