/** What 0.10.0 (db0c8dc6) added keeps working: weights and predictions, groups, trends, safe fixes and starting points. */

import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import Papa from 'papaparse';
import type { ExperimentReport } from '../../runtime/api/report.ts';
import { inFolder } from '../cli/call-cli.ts';
import { contains, hasAll, hasTexts, matches, released } from './compare.ts';

const { before, printed, inProject } = released('db0c8dc6');

const reportOf = async (file: string, experiment: string): Promise<ExperimentReport> =>
  JSON.parse(await printed(0, 'run', file, experiment, '--format', 'json'));

const rowsIn = (csv: string): Record<string, unknown>[] =>
  Papa.parse<Record<string, unknown>>(csv.trim(), { header: true, dynamicTyping: true }).data;

const exactly = (rows: readonly unknown[]): object => ({ ...Object.fromEntries(rows.entries()), length: rows.length });

/** With momentum 1/2, the distances are 3/4 and 7/16. */
const PASTED = `\uFEFFexperiment pasted { // é\r
  train quadratic([1]) with torch.optim.SGD(model.parameters(), 0.25, momentum=0.5) for 2 steps\r
  expect distance == 7 / 2 ** 4\r
}\r
`;

const STARTING_POINTS =
  'multitree async-pca bgmd random-features manifold-network svgd ebm feedback-alignment label-noise relu-network dadam3 continuized';

describe('compatibility with version 0.10.0', () => {
  for (const file of ['language.syncline', 'tables/read.syncline', 'methods.syncline'])
    it(`${file}: its claims hold`, () => printed(0, 'test', file));

  it('trends, particles and claims keep their fields', async () => {
    const trend = { axis: 'speed', shape: 'proportional', exponent: -1, first: { x: 1e9, value: 4 } };
    matches(await reportOf('trends.syncline', 'inverse'), {
      comparison: { trend },
      expectations: [{ passed: true, comment: 'My own words.' }],
    });
    matches(await reportOf('trends.syncline', 'valley'), {
      comparison: { trend: { shape: 'optimum', extremum: { x: 0.875, value: 1 / 128 } } },
      particles: [{ axes: { lr: 0.25 }, rows: [[0.75]] }],
    });
    const { comparison, expectations } = await reportOf('trends.syncline', 'interval');
    matches(comparison?.criteria[0].conditions[0].ranking[1].lead, { verdict: 'unclear', isWithinResolution: true });
    matches(expectations, [{ passed: true, nWithinResolution: 1 }]);
  });

  it('warnings keep their codes', async () =>
    hasTexts(
      await printed(0, 'check', 'tables/warned.syncline', '--format', 'json'),
      ...['value/index', 'vary/single-value', 'optimizer/no-noise', 'dataset/amounts', 'problem/guessed-label'],
    ));

  it('schedules name their ranks', async () => {
    const options = ['--on', 'sites', '--file', 'tables/sites.syncline', '--format', 'csv'];
    const transfers = rowsIn(await printed(0, 'schedule', 'ring', ...options));
    for (const column of ['srcName', 'dstName'])
      hasAll(
        ['ash', 'birch', 'cedar'],
        transfers.map((row) => String(row[column])),
      );
  });

  it('an explanation keeps its fields', async () => {
    const { points } = JSON.parse(await printed(0, 'explain', 'changed.syncline', '--jobs', '1', '--format', 'json'));
    hasAll(['leadingList', 'ownSeeds', 'trainingId'], Object.keys(points[0]));
    contains(points[0].changes, [{ list: 'learning', edits: [{ given: 0.001 }] }], 'changes');
  });

  it('the data sets and problems of a plugin name their columns and predict', async () => {
    const table = async (command: string, ...args: string[]) =>
      rowsIn(await printed(0, command, 'plugin/named.syncline', ...args, '--plugin', './plugin/named.mjs'));
    matches(await table('weights', 'schema', '--standardization'), [{ name: 'length', center: 10, scale: 2 }]);
    matches(await table('predictions', 'model'), exactly([{ row: 7, label: 12, prediction: 6 }]));
  });

  it('`check --fix` converts a call of PyTorch, and `--diff` writes nothing', () =>
    inFolder({ 'pasted.syncline': PASTED }, async ({ call, path }) => {
      const text = (): string => readFileSync(`${path}/pasted.syncline`, 'utf8');
      hasTexts((await call(['check', '--diff', 'pasted.syncline'])).stdout, '--- ', '+++ ', '@@', '\n-  train');
      assert.equal(text(), PASTED);
      assert.equal((await call(['check', '--fix', 'pasted.syncline'])).code, 0);
      hasTexts(text(), '\uFEFFexperiment', '// é\r\n');
      assert.equal((await call(['test', 'pasted.syncline'])).code, 0);
    }));

  it('the starting points keep their names', async () =>
    hasTexts(await printed(0, 'help', 'new'), ...STARTING_POINTS.split(' ')));

  it('stored runs give their weights, predictions, groups and particles', () =>
    inProject('results', async ({ call, json, path }) => {
      // The stored plan is repeated, and not the file.
      writeFileSync(`${path}/study.syncline`, '// Edited since the run.\n');
      const table = async (...args: string[]) => rowsIn((await call(args)).stdout);
      matches(
        await table('weights', 'rents', '--point', '1'),
        exactly([
          { name: 'area', coefficient: 2, weight: 2 * 12.6 ** 0.5 },
          { name: 'age', coefficient: -3 },
          { name: 'intercept', coefficient: 20.5 },
        ]),
      );
      matches(
        await table('predictions', 'out/rents.jsonl', '--point', '1'),
        exactly([
          { row: 6, label: 25.5, prediction: 25.5 },
          { row: 11, label: 36.5, prediction: 36.5 },
        ]),
      );
      matches(await table('predictions', 'fruit', '--seed', '1'), exactly(rowsIn(before('fruit.csv'))));
      matches(await json('runs', 'show', 'groups'), {
        rows: [
          { op: 'allreduce', time: 4 },
          { op: 'allgather', time: 2 },
        ],
      });
      matches(await json('runs', 'show', 'sampled'), { particles: [{ rows: { length: 3, 0: { length: 3 } } }] });
    }));
});
