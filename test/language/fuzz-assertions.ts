/**
 * What every answer for a randomly changed program must satisfy: no request throws an exception, and every issue is
 * within the text. `test/bench/random-edits.ts` measures the times of these requests.
 */

import assert from 'node:assert/strict';
import { EmptyFileSystem, URI } from 'langium';
import type { Analysis } from '../../language/analyze.ts';
import { createSynclineServices } from '../../language/module.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { analyze } from './marks.ts';

export const SEED = 20_210_614;

/** Never runs the background checks, which are not part of the tested answer. */
const NEVER = () => {};

/**
 * Returns a function that checks a text without background work, and asks for completion and hover at a position from 0
 * to 999. `request` performs each of the three.
 */
export function createFuzzedEditor(
  request: (what: string, work: () => unknown) => unknown = (_, work) => work(),
): (text: string, at: number) => Promise<void> {
  const { syncline, shared } = createSynclineServices(EmptyFileSystem, builtinCatalog, {}, { idle: NEVER });
  const { LangiumDocuments: documents, LangiumDocumentFactory: factory, DocumentBuilder: builder } = shared.workspace;
  const { CompletionProvider, HoverProvider } = syncline.lsp;
  assert.ok(CompletionProvider && HoverProvider);
  const uri = URI.parse('memory:/fuzz.syncline');
  return async (text, at) => {
    const document = factory.fromString(text, uri);
    documents.addDocument(document);
    try {
      await request('check', () => builder.build([document], { validation: true }));
      const thrown = (document.diagnostics ?? []).filter(
        ({ code, message }) => code === 'check/fault' || String(message).includes('An error occurred'),
      );
      assert.deepEqual(thrown, []);
      const position = document.textDocument.positionAt(Math.round((at / 999) * text.length));
      const params = { textDocument: { uri: uri.toString() }, position };
      await request('completion', () => CompletionProvider.getCompletion(document, params));
      await request('hover', () => HoverProvider.getHoverContent(document, params));
    } finally {
      documents.deleteDocument(uri);
    }
  };
}

function assertInside({ issues }: Analysis, text: string): void {
  const lines = text.split(/\r\n|\n|\r/);
  for (const { place: at, message } of issues) {
    const around = `${JSON.stringify(at)} of "${message}"`;
    assert.ok(at.startLine >= 0 && at.endLine < lines.length, around);
    assert.ok(
      at.startLine < at.endLine || (at.startLine === at.endLine && at.startCharacter <= at.endCharacter),
      around,
    );
    assert.ok(at.startCharacter >= 0 && at.startCharacter <= lines[at.startLine].length, around);
    assert.ok(at.endCharacter <= lines[at.endLine].length, around);
  }
}

/** Messages and hints are one lower-case sentence without a full stop. */
export function assertReadsWell({ issues }: Analysis): void {
  for (const { message, hint = 'none', code } of issues) {
    for (const text of [message, hint]) {
      assert.match(text, /^[a-z`]/, `${code}: ${text}`);
      assert.doesNotMatch(text, /\.$|[\r\n]|undefined|\[object|NaN/, `${code}: ${text}`);
    }
  }
}

/** For any text: no exception, every issue within the text, and a plan if there is no error. */
export async function assertAnswered(text: string, said: readonly string[]): Promise<Analysis> {
  const found = await analyze(text);
  const fault = found.issues.find(
    ({ code, message }) => code === 'check/fault' || message.includes('An error occurred'),
  );
  assert.equal(fault, undefined, 'a check has thrown');
  assert.deepEqual(said, []);
  assertInside(found, text);
  assert.equal(
    found.planned === undefined,
    found.issues.some(({ severity }) => severity === 'error'),
  );
  return found;
}

/**
 * Collects what is printed with `console.error` during the enclosing suite, because Langium catches the exceptions of
 * checks and prints them.
 */
export function captureConsoleErrors(): string[] {
  const said: string[] = [];
  const { error } = console;
  before(() => {
    console.error = (...args: unknown[]) => said.push(args.map(String).join(' '));
  });
  after(() => {
    console.error = error;
  });
  return said;
}
