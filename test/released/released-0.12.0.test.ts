/** What 0.12.0 (ee37b6dd) added keeps working: headlines, companions, `--tune`, trial runs and written test losses. */

import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { mean, sampleStandardDeviation } from 'simple-statistics';
import type { ExperimentReport } from '../../runtime/api/report.ts';
import { isSummary } from '../../runtime/charts/tables/summary-table.ts';
import { hasTexts, matches, released } from './compare.ts';

const { printed, inProject } = released('ee37b6dd');

const reportOf = async (file: string, experiment: string, ...options: string[]): Promise<ExperimentReport> =>
  JSON.parse(await printed(0, 'run', file, experiment, '--format', 'json', ...options));

const rankingOf = ({ comparison }: ExperimentReport) => comparison?.criteria[0].conditions[0].ranking ?? [];

const hasNumber = (cells: unknown, wanted: number, tolerance: number): boolean =>
  [cells].flat(3).some((cell) => Math.abs(Number(cell) / wanted - 1) <= tolerance);

describe('compatibility with version 0.12.0', () => {
  it('answers keep their headline, intervals and companions', async () => {
    const { answer, scoreboard, rows } = await reportOf('questions.syncline', 'noisy');
    hasTexts(answer?.sentences?.map(({ data }) => data?.headline).join() ?? '', 'adam');
    assert.ok(scoreboard && isSummary(scoreboard));
    const { intervals, companions = [] } = scoreboard.summary;
    const ofAdam = (metric: string): number[] =>
      rows.filter(({ method }) => String(method).startsWith('adam')).map((row) => Number(row[metric]));
    // Student's t for three seeds.
    assert.ok(hasNumber(intervals, (4.3027 * sampleStandardDeviation(ofAdam('loss'))) / Math.sqrt(3), 1e-3));
    assert.ok(companions.length > 0);
    for (const { quantity, cells } of companions) assert.ok(hasNumber(cells, mean(ofAdam(quantity.label)), 1e-9));
    matches(rankingOf(await reportOf('questions.syncline', 'outside')), [
      { point: { lr: 0.01 } },
      { point: { lr: 0.5 }, shortfall: 'not-finite' },
    ]);
  });

  it('`--tune` tunes each method', async () => {
    // At the written rate, `sgd` ends with a loss of 1.78, and at 0.1 with 0.19.
    const ranking = rankingOf(await reportOf('questions.syncline', 'rates', '--tune'));
    assert.deepEqual(
      ranking.map(({ value }) => Number(value) < 1),
      [true, true],
    );
  });

  it('warnings keep their codes, and `--no-trial` skips trial runs', async () => {
    const checked = (...args: string[]) => printed(0, 'check', ...args, '--format', 'json');
    hasTexts(await checked('trial.syncline'), 'train/trial');
    assert.doesNotMatch(await checked('trial.syncline', '--no-trial'), /train\/trial/);
    hasTexts(
      await checked('tables/warned.syncline'),
      'problem/renumbered-labels',
      'problem/unused-test',
      'topology/file',
    );
  });

  it('the claims of its tables and of its plugin hold', async () => {
    await printed(0, 'test', 'tables/read.syncline');
    await printed(0, 'test', 'plugin/brief.syncline', '--plugin', './plugin/brief.mjs');
  });

  it('stored runs keep their test losses, weights and named ranks, and repeat', () =>
    inProject('results', async ({ call, json, path }) => {
      // The stored plan is used, and not the file.
      writeFileSync(`${path}/study.syncline`, '// Edited since the run.\n');
      matches(await json('report', 'out/written.json'), {
        rows: [{ testLoss: 2.5 }, { testLoss: 0.5 }],
        scoreboard: { summary: { companions: [{ quantity: { label: 'testLoss' } }] } },
      });
      hasTexts(((await json('runs', 'show', 'game')) as ExperimentReport).answer?.text ?? '', '0.5', '1.5');
      matches(await json('runs', 'show', 'named'), { rows: [{ time: 1 }] });
      assert.equal((await call(['runs', 'repeat', 'written'])).code, 0);
    }));
});
