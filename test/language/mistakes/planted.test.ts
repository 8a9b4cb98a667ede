/**
 * Plants each mistake of `plant.ts` at every fitting place of the examples, the templates and the manual. With
 * `SYNCLINE_PLANTED=1`, it prints the counts and the missed places.
 */
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { readImported, readImportedBytes, readImportedFolder } from '../../../driver/read-imported.ts';
import { createAnalyzer, type PlacedIssue } from '../../../language/analyze.ts';
import * as ast from '../../../language/generated/ast.ts';
import { spanOf } from '../../../language/semantics/span.ts';
import { topLevelOf } from '../../../language/semantics/unaffected-experiments.ts';
import { nodesIn } from '../../../language/syntax/walk-tree.ts';
import { builtinCatalog } from '../../../runtime/plugins/catalog.ts';
import { examplesOf, isPageOfKind } from '../../../scripts/site/examples-of-page.ts';
import { pagesIn, piecesOf, synclineOf } from '../../../scripts/site/markdown.ts';
import { IS_EXHAUSTIVE, sampleGenerated } from '../../size.ts';
import { parsed } from '../editor/editor-harness.ts';
import { MISTAKES, type Mistake, type Planting } from './plant.ts';

interface Source {
  readonly path: string;
  readonly text: string;
  readonly model: ast.Model;
}

interface Case {
  readonly source: Source;
  readonly planting: Planting;
  /** The experiments that do not use the place, which are left out to save time. */
  readonly others: readonly ast.Experiment[];
}

const SAMPLE_SIZE = 3;

const analyze = createAnalyzer(builtinCatalog, readImported, readImportedBytes, readImportedFolder);

function textsOf(path: string): readonly string[] {
  const content = readFileSync(path, 'utf8');
  if (!path.endsWith('.md')) return [content];
  const examples = examplesOf(content);
  const texts = piecesOf(content).flatMap(
    (piece, index) => examples.find((one) => one.piece === index)?.text ?? synclineOf(piece) ?? [],
  );
  return isPageOfKind(content) ? texts.filter((text) => !text.startsWith('experiment ')) : texts;
}

function readSources(): readonly Source[] {
  const files = ['examples', 'templates'].flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => `${folder}/${name}`),
  );
  const paths = [...files.filter((path) => path.endsWith('.syncline')).sort(), 'README.md', ...pagesIn('docs')];
  return paths.flatMap((path) =>
    textsOf(path)
      .filter((text) => text.includes('{'))
      .flatMap((text) => {
        const { value, parserErrors } = parsed(text).parseResult;
        return parserErrors.length > 0 ? [] : { path, text, model: value as ast.Model };
      }),
  );
}

function casesOf({ plant, needsExperiment }: Mistake, source: Source): readonly Case[] {
  const { declarations } = source.model;
  return nodesIn(source.model).flatMap((node) => {
    const planting = plant(node);
    if (!planting) return [];
    const users = new Set([topLevelOf(node) as ast.Declaration]);
    for (const used of users) {
      if (ast.isExperiment(used)) continue;
      for (const user of declarations) if (mentions(user, used.name)) users.add(user);
    }
    if (needsExperiment && ![...users].some(ast.isExperiment)) return [];
    return { source, planting, others: declarations.filter(ast.isExperiment).filter((one) => !users.has(one)) };
  });
}

const mentions = (user: ast.Declaration, name: string): boolean =>
  user.$cstNode?.text.includes(name) === true &&
  nodesIn(user).some((node) => ast.isNameReference(node) && node.target.$refText === name);

async function issuesAfter(
  { edits, appended = '' }: Planting,
  { path, text }: Source,
): Promise<readonly PlacedIssue[]> {
  const edited = edits
    .map(([node, replacement]) => ({ ...spanOf(node)!, replacement }))
    .sort((a, b) => b.start - a.start)
    .reduce((rest, { start, end, replacement }) => rest.slice(0, start) + replacement + rest.slice(end), text);
  const uri = pathToFileURL(path.endsWith('.md') ? 'examples/page.syncline' : path).href;
  return (await analyze(`${edited}\n${appended}`, uri)).issues;
}

function assertSilent(issues: readonly PlacedIssue[], { path }: Source): void {
  const warning = issues.find((issue) => MISTAKES.some(({ code }) => code === issue.code));
  assert.ok(!warning, `${path}: ${warning?.message}`);
}

/** `undefined` if the original is a fragment, or needs Python or a plugin. */
async function isMarked({ source, planting, others }: Case, code: string): Promise<boolean | undefined> {
  const removals = others.map((experiment) => [experiment, ''] as const);
  const original = await issuesAfter({ edits: removals }, source);
  assertSilent(original, source);
  if (original.some(({ severity }) => severity === 'error')) return undefined;
  const issues = await issuesAfter({ ...planting, edits: [...removals, ...planting.edits] }, source);
  return issues.some((issue) => issue.code === code);
}

/** The long examples take seconds to check. */
const isAffordable = ({ source }: Case): boolean => IS_EXHAUSTIVE || source.text.length < 3000;

function describeCase({ source, planting }: Case): string {
  const [[node, text]] = planting.edits;
  return `${source.path}, ${(topLevelOf(node) as ast.Declaration).name}: ${node.$cstNode?.text.split('\n')[0]} -> ${text.split('\n')[0]}`;
}

describe('mistakes that are planted in the examples and the manual', () => {
  let sources: readonly Source[] = [];
  before(() => {
    sources = readSources();
  });

  it('are not reported in the originals', async () => {
    for (const source of sampleGenerated(sources, { reduced: 80, complete: 80 })) {
      assertSilent(await issuesAfter({ edits: [] }, source), source);
    }
    if (process.env.SYNCLINE_PLANTED) console.log(`${sources.length} originals`);
  });

  for (const mistake of MISTAKES) {
    it(`are marked at 90 % of their places: ${mistake.name}`, async () => {
      const all = sources.flatMap((source) => casesOf(mistake, source)).filter(isAffordable);
      const stride = Math.ceil(all.length / SAMPLE_SIZE);
      const missed: string[] = [];
      let nMarked = 0;
      for (const one of sampleGenerated(all, { reduced: stride, complete: stride })) {
        const outcome = await isMarked(one, mistake.code);
        if (outcome) nMarked++;
        else if (outcome === false) missed.push(describeCase(one));
      }
      const nPlanted = nMarked + missed.length;
      const report = [`${mistake.name}: ${nMarked} of ${nPlanted} marked`, ...missed].join('\n  ');
      if (process.env.SYNCLINE_PLANTED) console.log(report);
      // A sample is too small for a percentage.
      assert.ok(nMarked > 0 && missed.length <= (IS_EXHAUSTIVE ? 0.1 * nPlanted : 1), report);
    });
  }
});
