/** A quotation directly below an experiment of the manual is the beginning of its answer. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { builtinCatalog } from '../runtime/plugins/catalog.ts';
import { examplesOf } from '../scripts/site/examples-of-page.ts';
import { pagesIn, piecesOf } from '../scripts/site/markdown.ts';
import { assertClaims, assertRuns } from './examples/assert-claims.ts';
import { plannedFile } from './examples/planned-file.ts';
import { itLong } from './size.ts';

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

describe('the answers of the manual', () => {
  it('are found', () => assert.ok(quotations.length > 0));

  for (const { page, text, quoted } of quotations) {
    itLong(`${page}: ${quoted}`, async () => {
      const run = writtenReference.includes(page) ? assertRuns : assertClaims;
      const [{ answer }] = run(await plannedFile(text), builtinCatalog);
      assert.equal(answer?.text.slice(0, quoted.length), quoted);
    });
  }
});

describe('the claims of the written reference', () => {
  for (const page of writtenReference) {
    for (const { text } of examplesOf(readFileSync(page, 'utf8'))) {
      if (!/^ *expect /m.test(text) || quotations.some((quotation) => quotation.text === text)) continue;
      itLong(`${page}: ${/^experiment \w+/m.exec(text)?.[0]}`, async () => {
        assertClaims(await plannedFile(text), builtinCatalog);
      });
    }
  }
});
