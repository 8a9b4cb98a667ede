import assert from 'node:assert/strict';
import type { TestCase } from '../../cli/reporters/cases.ts';
import { type ReseedOptions, runReseeded } from '../../driver/reseed.ts';
import type { Experiment } from '../../runtime/api/plan.ts';
import { runExperiment } from '../../runtime/operations/run-experiment.ts';
import { searchInThread } from '../../runtime/operations/search/search-in-thread.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { createReport } from '../../runtime/report/create-report.ts';
import { anyExperimentOf } from '../language/experiment-of.ts';
import { inFolder } from './call-cli.ts';

/** Both lengths have the same expected loss. */
const FILES = {
  'luck.syncline': `experiment luck {
  train quadratic([1, 4], noise: 1) with sgd(0.2) for n steps
  vary n = [50, 80]
  expect loss[n: 50] < loss[n: 80]
  expect steps == n
}`,
};

const training = (noise: number, ...lines: string[]): Promise<Experiment> =>
  anyExperimentOf(
    [
      `experiment e {\ntrain quadratic([1], noise: ${noise}) with sgd(lr) for 5 steps`,
      ...lines,
      'expect loss < 9\n}',
    ].join('\n'),
  );

/** Runs three sets from seed 7, and returns the seeds of each. The set with the index `cancelled` is interrupted. */
async function reseeded(experiment: Experiment, cancelled?: number) {
  const sets: number[][] = [];
  const runWith: ReseedOptions['runWith'] = async (seed) => {
    const end = sets.length === cancelled ? 'cancelled' : 'finished';
    const run = experiment.search ? searchInThread : runExperiment;
    const records = end === 'finished' ? [...run({ ...experiment, seed }, builtinCatalog)] : [];
    sets.push([...new Set(records.flatMap((record) => (record.type === 'summary' ? seed + record.repeat : [])))]);
    return { records, report: createReport(experiment, records), skipped: [], end };
  };
  const { report, end } = await runReseeded(experiment, { seed: 7, nFurther: 2, runWith });
  return { sets, end, claim: report.expectations[0] };
}

describe('syncline test --reseed', () => {
  it('counts the verdicts of separate commands with `--seed`, and fails unless all hold', () =>
    inFolder(FILES, async ({ call }) => {
      const test = async (...options: string[]) => {
        const { code, stdout } = await call(['test', 'luck.syncline', '--reporter', 'json', ...options]);
        return { code, cases: JSON.parse(stdout).cases as TestCase[] };
      };
      const failingSeeds: number[] = [];
      for (let seed = 3; seed < 9; seed++) {
        const { code, cases } = await test('--seed', `${seed}`);
        assert.deepEqual(
          cases.map(({ oneSeed }) => oneSeed),
          [true, undefined],
        );
        if (code === 1) failingSeeds.push(seed);
      }
      const nHeld = 6 - failingSeeds.length;
      assert.ok(nHeld > 0 && nHeld < 6);
      const { code, cases } = await test('--seed', '3', '--reseed', '5');
      assert.equal(code, 1);
      assert.deepEqual(
        cases.map(({ status }) => status),
        ['failed', 'passed'],
      );
      assert.deepEqual(cases[0].reseeded, { nHeld, nSets: 6, failingSeeds });
      assert.deepEqual(cases[0].detail.split('; ').slice(1), [
        `holds in ${nHeld} of 6, and fails with --seed ${failingSeeds[0]}`,
      ]);
    }));

  it('prints the count of each claim with every reporter', () =>
    inFolder(FILES, async ({ call }) => {
      for (const reporter of ['spec', 'json', 'junit', 'tap', 'github']) {
        const { stdout } = await call(['test', 'luck.syncline', '--reseed', '5', '--reporter', reporter]);
        assert.match(stdout, /holds in [1-5] of 6.*holds in 6 of 6/s, reporter);
      }
    }));

  it('uses disjoint seeds with `repeat`', async () => {
    const { sets, claim } = await reseeded(await training(1, 'vary lr = [0.1]', 'repeat 2'));
    assert.deepEqual(sets.flat(), [7, 8, 9, 10, 11, 12]);
    assert.equal(claim.passed, true);
  });

  it('does not reuse the fresh seeds of a search', async () => {
    const { sets } = await reseeded(await training(1, 'search lr = [0.1, 0.2]', 'minimize loss', 'repeat 2'));
    assert.ok(sets.length === 3 && sets.every(({ length }) => length > 2));
    assert.equal(new Set(sets.flat()).size, sets.flat().length);
  });

  it('runs a deterministic experiment once', async () => {
    const { sets, claim } = await reseeded(await training(0, 'vary lr = [0.1]'));
    assert.deepEqual([sets, claim.passed], [[[7]], true]);
  });

  it('passes no claim after an interruption', async () => {
    const { sets, claim, end } = await reseeded(await training(1, 'vary lr = [0.1]'), 1);
    assert.deepEqual([sets.length, claim.passed, end], [2, null, 'cancelled']);
  });
});
