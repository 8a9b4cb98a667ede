/**
 * Checking, completion and hover give a valid answer for random changes of whole files. Large files are checked without
 * the proofs that run in the background. They take a large share of the time limit, so `npm test` runs this file while
 * nothing else runs.
 */

import assert from 'node:assert/strict';
import fc from 'fast-check';
import { EmptyFileSystem, URI } from 'langium';
import { createSynclineServices } from '../../language/module.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { anyText } from '../any-text.ts';
import { cases } from '../size.ts';
import { assertAnswered, assertReadsWell, captureConsoleErrors, SEED, timed } from './fuzz-assertions.ts';
import { mutated, mutatedOwn, place, word } from './mutations.ts';

/** Never runs the background checks, which are not part of the tested answer. */
const NEVER = () => {};

describe('random changes of files', function () {
  this.timeout(600_000);
  const said = captureConsoleErrors();

  it('check: changed files have valid issues', async () => {
    await fc.assert(
      fc.asyncProperty(mutatedOwn, async (text) => {
        said.length = 0;
        assertReadsWell(await assertAnswered(text, said));
      }),
      { seed: SEED, numRuns: cases(150) },
    );
  });

  it('check: random characters and random words have valid issues', async () => {
    const anything = fc.oneof(
      anyText({ maxLength: 200 }),
      fc.array(word, { maxLength: 60 }).map((words) => words.join(' ')),
    );
    await fc.assert(
      fc.asyncProperty(anything, async (text) => {
        said.length = 0;
        await assertAnswered(text, said);
      }),
      { seed: SEED, numRuns: cases(200) },
    );
  });

  it('check without background work, completion and hover: a valid answer at any position of changed files', async () => {
    const { syncline, shared } = createSynclineServices(EmptyFileSystem, builtinCatalog, {}, { idle: NEVER });
    const { LangiumDocuments: documents, LangiumDocumentFactory: factory, DocumentBuilder: builder } = shared.workspace;
    const uri = URI.parse('memory:/fuzz.syncline');
    await fc.assert(
      fc.asyncProperty(mutated, place, async (text, at) => {
        said.length = 0;
        const document = factory.fromString(text, uri);
        documents.addDocument(document);
        try {
          await timed('the check', () => builder.build([document], { validation: true }));
          const thrown = (document.diagnostics ?? []).filter(
            ({ code, message }) => code === 'check/fault' || String(message).includes('An error occurred'),
          );
          assert.deepEqual(thrown, []);
          const position = document.textDocument.positionAt(Math.round((at / 999) * text.length));
          const params = { textDocument: { uri: uri.toString() }, position };
          const { CompletionProvider, HoverProvider } = syncline.lsp;
          assert.ok(CompletionProvider && HoverProvider);
          await timed('completion', () => CompletionProvider.getCompletion(document, params));
          await timed('hover', () => HoverProvider.getHoverContent(document, params));
          assert.deepEqual(said, []);
        } finally {
          documents.deleteDocument(uri);
        }
      }),
      { seed: SEED, numRuns: cases(150) },
    );
  });
});
