/** What 0.9.0 (f23e5ba2) added keeps working: comparisons, own tables, explained trainings, and commands on folders. */

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import type { ChartModel, ExperimentReport } from '../../runtime/api/report.ts';
import { inFolder } from '../cli/call-cli.ts';
import { contains, hasAll, hasTexts, matches, released } from './compare.ts';

const { before, printed, inProject } = released('f23e5ba2');

const reportOf = async (file: string, experiment: string): Promise<ExperimentReport> =>
  JSON.parse(await printed(0, 'run', file, experiment, '--format', 'json'));

function pointsOf(chart: ChartModel | undefined, lr: number, wanted?: string) {
  assert.ok(chart?.kind === 'line');
  return chart.series.find(({ axes, quantity }) => axes?.lr === lr && (!wanted || quantity === wanted))?.points;
}

describe('compatibility with version 0.9.0', () => {
  for (const file of ['language.syncline', 'tables/read.syncline', 'compared.syncline'])
    it(`${file}: its claims hold`, () => printed(0, 'test', file));

  it('a comparison keeps its fields', async () => {
    const conditions = [4e6, 8e6].map((size) => ({
      at: { size },
      winner: 'halvingDoubling',
      nLeaders: 1,
      nCandidates: 2,
      ranking: [
        { axes: { alg: 'halvingDoubling' }, value: 1.5e-9 * size + 0.008 },
        { name: 'ring', lead: { verdict: 'better', difference: -0.004 } },
      ],
    }));
    const criteria = [
      { form: 'value', quantity: { label: 'time', unit: 's' }, better: 'lower', nConditions: 2, conditions },
    ];
    const { comparison, charts } = await reportOf('compared.syncline', 'race');
    matches(comparison, { roles: { alg: 'method', size: 'condition' }, candidates: ['alg'], criteria });
    hasAll(['code', 'role', 'text'], Object.keys(charts[0].sentences?.[0] ?? {}));
  });

  it('lines draw curves, final values and several quantities', async () => {
    const { charts, otherCurves } = await reportOf('compared.syncline', 'drawn');
    matches(
      pointsOf(charts[0], 0.5),
      [0, 1, 2, 3].map((step) => ({ x: 2 * step, y: 0.5 ** step })),
    );
    matches(pointsOf(charts[1], 0.5), { length: 1, 0: { x: 6, y: 0.125 } });
    matches(pointsOf(charts[2], 0.25, 'learningRate')?.[1], { y: 0.25 });
    matches(
      pointsOf(
        otherCurves?.find(({ y }) => y.label === 'loss'),
        0.5,
      )?.[1],
      { x: 2, y: 0.125 },
    );
  });

  it('one seed is marked, and `--reseed` tries more', async () => {
    matches(await reportOf('lucky.syncline', 'lucky'), {
      expectations: [{ oneSeed: true }],
      comparison: { criteria: [{ form: 'final', caveat: 'one-seed' }] },
    });
    const tested = JSON.parse(await printed(0, 'test', 'lucky.syncline', '--reseed', '2', '--reporter', 'json'));
    contains(tested.cases, [{ type: 'claim', reseeded: { nHeld: 3, nSets: 3 } }], 'cases');
  });

  it('the parameters of a plugin take part in an explanation', async () => {
    const options = ['--plugin', './plugin/damped.mjs', '--jobs', '1', '--fresh', '--format', 'json'];
    const { points } = JSON.parse(await printed(0, 'explain', 'plugin/damped.syncline', ...options));
    matches(points[0], {
      steps: 4,
      time: 20,
      loss: (7 / 8) ** 8 / 2,
      factors: { computing: 1, sending: 4, waiting: 0 },
    });
    const changes = [
      { kind: 'resource', list: 'faster', settings: ['topology.bandwidth'], source: { line: 1 } },
      { kind: 'removal', settings: ['optimizer.drag'], loss: 0 },
      { kind: 'tuning', list: 'learning', settings: ['optimizer.pace'] },
    ];
    contains(points[0].changes, changes, 'changes');
  });

  it('warnings on tables keep their codes', async () =>
    hasTexts(
      await printed(0, 'check', 'tables', '--format', 'json'),
      'problem/intercept',
      'dataset/identifier',
      'dataset/header',
      'unit/billions',
    ));

  it('`format` searches folders, and keeps the byte-order mark and line ends', () =>
    inFolder({ 'deep/a.syncline': '\uFEFFlet  a=1 // é\r\n' }, async ({ call, path }) => {
      assert.equal((await call(['format', '--check'])).code, 1);
      assert.equal((await call(['format', 'deep'])).code, 0);
      assert.equal(readFileSync(`${path}/deep/a.syncline`, 'utf8'), '\uFEFFlet a = 1 // é\r\n');
    }));

  it('stored results keep their rows, claims, curves and comparison', () =>
    inProject('results', async ({ json }) => {
      const saved: ExperimentReport = JSON.parse(before('saved/sweep.json'));
      contains(await json('report', 'out/sweep.json'), saved, 'saved');
      for (const args of [
        ['runs', 'show', 'sweep'],
        ['report', 'out/sweep.jsonl'],
      ]) {
        const report = (await json(...args)) as ExperimentReport;
        matches(report, {
          rows: saved.rows,
          comparison: saved.comparison,
          expectations: [{ passed: true, measured: 6 }],
        });
        matches(pointsOf(report.charts[0], 0.75, 'learningRate')?.[0], { y: 0.75 });
      }
      matches(await json('runs', '--filter', 'wallClock>10s and lr=0.5'), {
        length: 1,
        0: { point: { axes: { lr: 0.5, k: 2 } } },
      });
      matches(await json('runs', 'show', 'noisy'), {
        rows: { length: 2 },
        expectations: [{ passed: true, oneSeed: true }],
      });
    }));
});
