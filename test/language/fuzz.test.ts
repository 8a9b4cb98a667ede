/**
 * Parsing, checking, completion and hover give a valid answer for invalid files. For random changes of valid programs,
 * no request throws an exception or takes longer than a second, every issue is within the text, and a repeated check
 * gives the same issues. Langium catches exceptions of checks and prints them to the console, so the tests read the
 * console too. Large files are checked without the proofs that run in the background.
 */

import assert from 'node:assert/strict';
import fc from 'fast-check';
import { EmptyFileSystem, URI } from 'langium';
import type { Analysis } from '../../language/analyze.ts';
import type { SynclineAstType } from '../../language/generated/ast.ts';
import { createSynclineServices } from '../../language/module.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { anyText } from '../any-text.ts';
import { bySize, cases } from '../size.ts';
import { analyze } from './marks.ts';
import { mutated, mutatedOwn, mutatedSnippet, place, word } from './mutations.ts';

const SEED = 20_210_614;
const MAX_MILLISECONDS = 1_000;
/** Never runs the background checks, which are not part of the tested answer. */
const NEVER = () => {};

/**
 * The time of day and the processor time of this process, in ms. Only the latter does not depend on other programs on
 * the machine.
 */
interface Moment {
  readonly clock: number;
  readonly cpu: number;
}
/** ms */
const BETWEEN_READINGS = 100;
let last: Moment = { clock: Number.NEGATIVE_INFINITY, cpu: 0 };

function cpuTime(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}

/**
 * The current time, or one up to 100 ms ago, because reading the processor time takes longer than parsing a short
 * program.
 */
function recently(): Moment {
  const clock = performance.now();
  if (clock - last.clock > BETWEEN_READINGS) last = { clock, cpu: cpuTime() };
  return last;
}

function assertQuick(what: string, start: Moment): void {
  if (performance.now() - start.clock < MAX_MILLISECONDS) return;
  const took = cpuTime() - start.cpu;
  assert.ok(took < MAX_MILLISECONDS, `${what} took ${took} ms`);
}

/** Performs one request, and fails if it takes longer than the limit. */
async function timed<T>(what: string, work: () => Promise<T> | T): Promise<T> {
  const start = recently();
  const result = await work();
  assertQuick(what, start);
  return result;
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
function assertReadsWell({ issues }: Analysis): void {
  for (const { message, hint = 'none', code } of issues) {
    for (const text of [message, hint]) {
      assert.match(text, /^[a-z`]/, `${code}: ${text}`);
      assert.doesNotMatch(text, /\.$|[\r\n]|undefined|\[object|NaN/, `${code}: ${text}`);
    }
  }
}

/** For any text: no exception, an answer in time, every issue within the text, and a plan if there is no error. */
async function assertAnswered(text: string, said: readonly string[]): Promise<Analysis> {
  const found = await timed('the check', () => analyze(text));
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

describe('random changes of programs', function () {
  this.timeout(600_000);
  let said: string[] = [];
  const { error } = console;
  before(() => {
    console.error = (...args: unknown[]) => said.push(args.map(String).join(' '));
  });
  after(() => {
    console.error = error;
  });

  it('exceptions of checks are detected', async () => {
    const { syncline, shared } = createSynclineServices(EmptyFileSystem, builtinCatalog);
    const fault = () => {
      throw new Error('a fault of ours');
    };
    syncline.validation.ValidationRegistry.register<SynclineAstType>({ Model: fault });
    const document = shared.workspace.LangiumDocumentFactory.fromString('let a = 1', URI.parse('memory:/a.syncline'));
    await shared.workspace.DocumentBuilder.build([document], { validation: true });
    const faults = (document.diagnostics ?? []).map(({ message }) => String(message)).concat(said);
    assert.ok(faults.some((text) => text.includes('An error occurred during validation')));
  });

  it('parser: changed short programs have a syntax tree', () => {
    const numRuns = bySize({ complete: 100_000, reduced: 1_500 });
    const { syncline } = createSynclineServices(EmptyFileSystem, builtinCatalog);
    let nRead = 0;
    /**
     * Whether each text is valid. A fifth of the texts occur again, and the result of the parser only depends on the
     * text.
     */
    const seen = new Map<string, boolean>();
    fc.assert(
      fc.property(mutatedSnippet, (text) => {
        if (seen.has(text)) {
          if (seen.get(text)) nRead++;
          return;
        }
        const start = recently();
        const { value, parserErrors, lexerErrors } = syncline.parser.LangiumParser.parse(text);
        assertQuick('the parser', start);
        assert.equal(value.$type, 'Model');
        assert.ok(value.$cstNode && value.$cstNode.end <= text.length);
        const isRead = parserErrors.length + lexerErrors.length === 0;
        seen.set(text, isRead);
        if (isRead) nRead++;
        for (const { message } of parserErrors) assert.ok(message.length > 0);
      }),
      { seed: SEED, numRuns },
    );
    // Some changes replace a name or a number, so that the program stays valid.
    assert.ok(nRead > 0.05 * numRuns && nRead < 0.9 * numRuns, `${nRead}`);
  });

  it('check: changed short programs have valid issues', async () => {
    let nRuns = 0;
    /** A tenth of the texts occur again, and the result of the check only depends on the text. */
    const seen = new Set<string>();
    await fc.assert(
      fc.asyncProperty(mutatedSnippet, async (text) => {
        if (seen.has(text)) return;
        seen.add(text);
        said = [];
        const found = await assertAnswered(text, said);
        assertReadsWell(found);
        if (nRuns++ % 10 === 0) assert.deepEqual(await analyze(text), found);
      }),
      { seed: SEED + 1, numRuns: bySize({ complete: 10_000, reduced: 250 }) },
    );
  });

  it('check: changed files have valid issues', async () => {
    await fc.assert(
      fc.asyncProperty(mutatedOwn, async (text) => {
        said = [];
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
        said = [];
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
        said = [];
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
