/** A quotation directly below an experiment of the manual is the beginning of its answer. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { builtinCatalog } from '../runtime/plugins/catalog.ts';
import { examplesOf } from '../scripts/site/examples-of-page.ts';
import { pagesIn, piecesOf } from '../scripts/site/markdown.ts';
import { assertClaims } from './examples/assert-claims.ts';
import { plannedFile } from './examples/planned-file.ts';
import { itLong } from './size.ts';

const quotations = ['docs/tutorial', 'docs/guides'].flatMap(pagesIn).flatMap((page) => {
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
      const [{ answer }] = assertClaims(await plannedFile(text), builtinCatalog);
      assert.equal(answer?.text.slice(0, quoted.length), quoted);
    });
  }
});
