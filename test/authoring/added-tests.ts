/** Adds tests to methods with the editor's services, and runs them with `syncline test`. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { findFiles } from '../../cli/find-files.ts';
import { readImported, readImportedBytes, readImportedFolder } from '../../driver/read-imported.ts';
import { createAnalyzer } from '../../language/analyze.ts';
import { createTestWriter, type WriteTest } from '../../language/editor/add-test/write-test.ts';
import { createSourceFormatter } from '../../language/editor/formatting/format-source.ts';
import type { AddTestAnswer } from '../../runtime/api/add-test-request.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { inFolder } from '../cli/call-cli.ts';
import type { PlantedMethod } from './planted-formulas.ts';

const analyze = createAnalyzer(builtinCatalog, readImported, readImportedBytes, readImportedFolder);
const writer = createTestWriter(analyze, createSourceFormatter(), () => builtinCatalog);

export interface Subject extends PlantedMethod {
  readonly file?: string;
  readonly line?: number;
}

/** Checking an example can take seconds, so the last text is checked once for all its methods. */
let last: { readonly source: string; readonly writers: ReadonlyMap<number, WriteTest> } | undefined;

async function writerFor(source: string, file: string, line: number): Promise<WriteTest> {
  if (last?.source !== source) {
    await analyze(source, pathToFileURL(file).href, (document) => {
      last = { source, writers: new Map(methodsIn(source).map((one) => [one.line, writer(document, one.line)])) };
    });
  }
  return last?.writers.get(line) ?? assert.fail(`no method starts in line ${line}`);
}

const methodsIn = (source: string) =>
  source.split('\n').flatMap((text, line) => {
    const name = /^(?:optimizer|compressor|aggregator) (\w+)(?:\(| \{)/.exec(text)?.[1];
    return name ? { name, source, line } : [];
  });

export async function addTest({
  source,
  file = 'a.syncline',
  line = 0,
  properties,
  reference,
}: Subject): Promise<AddTestAnswer> {
  const write = await writerFor(source, file, line);
  const offer = await write({ properties });
  if (!reference || 'refusal' in offer) return offer;
  const offered = offer.references.find(({ name }) => name === reference);
  assert.ok(offered, `${reference} is not offered`);
  return write({ properties, reference: offered.call });
}

export interface Verdict {
  /** Lines of TAP for the claims and points that failed. */
  readonly failed: readonly string[];
  /** Errors and warnings in the added lines. */
  readonly issues: readonly string[];
}

/** Runs only the added experiments. */
export async function runAdded({ source, file = 'a.syncline' }: Subject, added: string): Promise<Verdict> {
  const context = source.replace(/^experiment .*\{\n[\s\S]*?^\}/gm, '');
  const firstLine = context.split('\n').length;
  const verdict = { failed: [] as string[], issues: [] as string[] };
  await inFolder({}, async ({ call }) => {
    const parts = { cwd: path.resolve(path.dirname(file)), input: async () => Buffer.from(context + added) };
    const { stdout, stderr } = await call(['test', '-', '--reporter', 'tap'], parts);
    assert.match(stdout, /^(not )?ok/m, stderr);
    verdict.failed = stdout.match(/^not ok.*/gm) ?? [];
    verdict.issues = [...stderr.matchAll(/^-:(\d+):\d+: ((?:error|warning).*)/gm)]
      .filter(([, line]) => Number(line) > firstLine)
      .map(([, , issue]) => issue);
  });
  return verdict;
}

export function methodsOfExamples(): readonly (Subject & { readonly name: string })[] {
  return findFiles(['examples'], '.').flatMap((file) =>
    methodsIn(readFileSync(file, 'utf8')).map((one) => ({ ...one, file })),
  );
}
