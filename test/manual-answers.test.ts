/** A quotation directly below an experiment of the manual is the beginning of its answer. */

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import type { ExperimentReport } from '../runtime/api/report.ts';
import { builtinCatalog } from '../runtime/plugins/catalog.ts';
import { CHARTS_FOLDER, chartFilesOf, illustratedExamples, illustratedPages } from '../scripts/docs/example-charts.ts';
import { examplesOf } from '../scripts/site/examples-of-page.ts';
import { pagesIn, piecesOf } from '../scripts/site/markdown.ts';
import { assertClaims, assertRuns } from './examples/assert-claims.ts';
import { plannedFile } from './examples/planned-file.ts';

/** The examples of the written reference show one rule each, so they need no claim. */
const writtenReference = pagesIn('docs/reference').filter(
  (page) => page.split('/').length === 3 && !readFileSync(page, 'utf8').startsWith('<!-- Written by'),
);
const pages = [...['docs/tutorial', 'docs/guides'].flatMap(pagesIn), ...writtenReference];

const quotations = pages.flatMap((page) => {
  const markdown = readFileSync(page, 'utf8');
  const pieces = piecesOf(markdown);
  return examplesOf(markdown).flatMap(({ piece, text }) => {
    const [, quoted] = /^\s*> (.*)/.exec(pieces[piece + 1] ?? '') ?? [];
    return quoted ? [{ page, text, quoted }] : [];
  });
});

const finished = new Map<string, readonly ExperimentReport[]>();

/** An example with a quotation and a picture runs once. */
async function reportsOf(text: string, run: typeof assertRuns): Promise<readonly ExperimentReport[]> {
  const reports = finished.get(text) ?? run(await plannedFile(text), builtinCatalog);
  finished.set(text, reports);
  return reports;
}

describe('the answers of the manual', () => {
  it('are found', () => assert.ok(quotations.length > 0));

  for (const { page, text, quoted } of quotations) {
    it(`${page}: ${quoted}`, async () => {
      const run = writtenReference.includes(page) ? assertRuns : assertClaims;
      const [{ answer }] = await reportsOf(text, run);
      assert.equal(answer?.text.slice(0, quoted.length), quoted);
    });
  }
});

describe('the claims of the written reference', () => {
  for (const page of writtenReference) {
    for (const { text } of examplesOf(readFileSync(page, 'utf8'))) {
      if (!/^ *expect /m.test(text) || quotations.some((quotation) => quotation.text === text)) continue;
      it(`${page}: ${/^experiment \w+/m.exec(text)?.[0]}`, async () => {
        assertClaims(await plannedFile(text), builtinCatalog);
      });
    }
  }
});

/** Other versions of Node round some functions differently, which moves the curves of chaotic trainings. */
const DRAWS_ALIKE = process.versions.node.startsWith('20.') && process.arch === 'x64';

describe('the charts of guides and tutorials', () => {
  for (const page of illustratedPages()) {
    for (const { text } of illustratedExamples(page)) {
      it(`${page}: ${/^experiment \w+/m.exec(text)?.[0]}`, async () => {
        for (const { name, svg, link } of chartFilesOf(page, text, await reportsOf(text, assertRuns))) {
          const stored = readFileSync(`${CHARTS_FOLDER}/${name}`, 'utf8');
          assert.ok(readFileSync(page, 'utf8').includes(link), `run \`npm run docs\` to link ${name}`);
          assert.ok(!DRAWS_ALIKE || stored === svg, `run \`npm run docs\` to draw ${name}`);
        }
      });
    }
  }
});
