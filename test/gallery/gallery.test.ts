/** The gallery is computed from stored runs, and these are the runs of the current examples. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import type { ChartModel } from '../../runtime/api/report.ts';
import { runExperiment } from '../../runtime/operations/run-experiment.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { createReport } from '../../runtime/report/create-report.ts';
import { analyzedExample } from '../examples/analyzed-example.ts';
import { sampleGenerated } from '../size.ts';
import { codeHash, expectationsOf, FIRST_TEST_SEED, isLong, locate, withoutSpaces } from './experiments.ts';
import { overviewTable } from './overview.ts';
import { claimsOf, galleryFiles } from './page.ts';
import {
  type Claim,
  compareGains,
  type ExperimentName,
  holdsIf,
  type Paper,
  publishedIn,
  UNTESTABLE,
} from './paper.ts';
import { PAPERS } from './papers/index.ts';
import { readRuns, runsOf, type StoredRuns } from './stored-runs.ts';

const MAX_WORDS_PER_CELL = 24;

const adviceFor = (paper: Paper, name: ExperimentName): string =>
  `run \`npm run papers -- --write ${locate(paper, name).file.replace('papers/', '')}\``;

const labelsOf = (chart?: ChartModel): string | undefined =>
  JSON.stringify(chart, ['kind', 'title', 'x', 'y', 'label', 'scale', 'series', 'name']);

async function runAgain(paper: Paper, name: ExperimentName): Promise<StoredRuns> {
  const location = locate(paper, name);
  const { planned } = await analyzedExample(location.file);
  const found = planned?.plan.experiments.find((one) => one.name === location.experiment);
  assert.ok(found);
  const experiment = { ...found, seed: FIRST_TEST_SEED };
  return runsOf(paper, name, createReport(experiment, [...runExperiment(experiment, builtinCatalog)]));
}

describe('the gallery', () => {
  it('has the numbers and figures of the stored runs', () => {
    for (const [file, text] of galleryFiles()) assert.equal(readFileSync(file, 'utf8'), text, 'run `npm run docs`');
  });

  it('refuses an experiment that does not exist', () =>
    assert.throws(() => expectationsOf(locate(PAPERS[0], 'absent')), /expected an experiment `absent`/));

  it('distinguishes a gain that is missed from one that is exceeded', () => {
    assert.equal(compareGains([1.9, 3.2], [2, 3]).text, 'holds');
    assert.equal(compareGains([1.9, 3.4], [2, 3]).text, 'holds, but ours is higher');
    assert.equal(compareGains([1.7, 3.4], [2, 3]).text, 'not reproduced');
  });

  it('counts the tested claims of a paper apart from our controls', () => {
    const result = { claim: 'a claim', ours: '1', experiments: ['one'] };
    const published = { ...result, source: 'abstract', paper: '1' } as const;
    const claims: readonly Claim[] = [
      { ...published, isMain: true, verdict: holdsIf(true) },
      { ...published, verdict: holdsIf(false) },
      { ...published, experiments: [], verdict: UNTESTABLE },
      ...[true, false, false].map((holds): Claim => ({ ...result, source: 'control', verdict: holdsIf(holds) })),
    ];
    const judged = [{ paper: PAPERS[0], claims }];
    assert.match(overviewTable(judged), /\| 1\/2 \| 2\/3 \|/);
  });

  for (const paper of PAPERS) {
    it(`${paper.example}: names only experiments and \`expect\` lines that exist`, () => {
      for (const { claim, experiments, verdict } of claimsOf(paper)) {
        assert.equal(experiments.length === 0, verdict === UNTESTABLE, claim);
        const lines = experiments.flatMap((name) => expectationsOf(locate(paper, name)));
        for (const line of verdict.expectations) assert.ok(lines.includes(withoutSpaces(line)), `expect ${line}`);
      }
    });

    it(`${paper.example}: has short claims`, () => {
      const claims = claimsOf(paper);
      const values = publishedIn(claims).map((claim) => claim.paper);
      for (const cell of [...values, ...claims.flatMap((claim) => [claim.claim, claim.ours])])
        assert.ok(cell.split(' ').filter((word) => /\w/.test(word)).length <= MAX_WORDS_PER_CELL, cell);
    });

    it(`${paper.example}: quotes the current code, and only seeds on which no claim was chosen`, () => {
      const stored = readRuns(paper);
      assert.deepEqual(Object.keys(stored).sort(), Object.keys(paper.quoted).sort());
      for (const [name, { code, columns, rows }] of Object.entries(stored)) {
        assert.equal(code, codeHash(locate(paper, name)), adviceFor(paper, name));
        const seed = columns.indexOf('seed');
        assert.ok(seed < 0 || rows.every((row) => Number(row[seed]) >= FIRST_TEST_SEED), name);
      }
    });
  }

  const quoted = PAPERS.flatMap((paper) => Object.keys(paper.quoted).map((name) => ({ paper, name })));
  const short = quoted.filter(({ paper, name }) => !isLong(locate(paper, name)));

  for (const { paper, name } of sampleGenerated(short, { reduced: 12, complete: 12 })) {
    it(`${paper.example}: \`${name}\` gives the stored results, and its claims hold`, async () => {
      const stored = readRuns(paper);
      const runs = await runAgain(paper, name);
      // Compared as printed, because the last digits of a long run depend on the JavaScript engine.
      assert.deepEqual(claimsOf(paper, { ...stored, [name]: runs }), claimsOf(paper), adviceFor(paper, name));
      assert.equal(labelsOf(runs.chart), labelsOf(stored[name].chart), adviceFor(paper, name));
    });
  }
});
