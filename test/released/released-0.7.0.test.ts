/** What 0.7.0 (046839c1) added keeps working: functions, budgets, own texts, fields of plugins, and their stored results. */

import assert from 'node:assert/strict';
import { readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import type { ExperimentReport } from '../../runtime/api/report.ts';
import * as author from '../../runtime/sdk/plugin.ts';
import { sample } from '../size.ts';
import { contains, hasAll, hasTexts, keepsCommandsAndSettings, keepsOrder, released } from './compare.ts';

const { before, printed, inProject } = released('046839c1');
const offered = JSON.parse(before('offered.json'));
const { killed, changed, sweep } = offered.ids;

describe('compatibility with version 0.7.0', () => {
  for (const file of sample(['functions.syncline', 'budgets.syncline', 'texts.syncline'], 3))
    it(`${file}: its claims hold`, () => printed(0, 'test', file));
  it('parameters keep their order', () => keepsOrder(offered.kinds));
  it('plugins can import every name', () => hasAll(offered.names['./plugin'], Object.keys(author)));
  keepsCommandsAndSettings(offered.names);

  it('own texts are in SVG and LaTeX', async () => {
    const drawn = (format: string): Promise<string> => printed(0, 'run', 'texts.syncline', '--format', format);
    hasTexts(await drawn('svg'), 'ownLevel', 'ownPlace', 'ownCaption &lt;b', 'ownHead', 'ownFast', 'ownTwo');
    hasTexts(await drawn('latex'), 'ownHead', 'ownSlow', 'ownOne', 'ownNote \\& 5\\%');
  });

  it('plugins can define functions, and have `flops`, `unused` and `written`', async () => {
    const withPlugin = ['plugin/fields.syncline', '--plugin', './plugin/fields.mjs'];
    const { expectations }: ExperimentReport = JSON.parse(await printed(0, 'run', ...withPlugin, '--format', 'json'));
    assert.deepEqual(
      expectations.map(({ passed }) => passed),
      [true, true],
    );
    hasTexts(await printed(0, 'check', ...withPlugin, '--format', 'json'), 'ownReason');
    hasTexts(await printed(0, 'export', ...withPlugin, 'fields', '--format', 'latex'), '0.375');
  });

  it('the store of runs opens, with labels and settings, and can be filtered and sorted', () =>
    inProject('results', async ({ json }) => {
      const settings = { optimizer: 'sgd', 'optimizer.lr': 0.05, 'workers.computeTime': 2, seeds: 2 };
      const runs = [
        { id: killed, state: 'interrupted', name: 'overnight' },
        { id: changed, state: 'done', settings },
        { id: sweep, name: 'baseline', comment: 'two rates', pinned: true },
      ];
      contains(await json('runs'), runs, 'runs');
      const ids = async (...args: string[]) => ((await json('runs', ...args)) as { id: string }[]).map(({ id }) => id);
      assert.deepEqual(await ids('--filter', 'lr<0.1 computeTime>=2000 ms'), [changed]);
      assert.deepEqual(await ids('--filter', 'lr!=0.5', '--sort', 'lr'), [killed, changed]);
    }));

  it('stored results keep their columns, claims, captions and curves over time', () =>
    inProject('results', async ({ json }) => {
      const { rows } = JSON.parse(before('saved/sweep.json'));
      const charts = [{ caption: 'ownCaption', series: [{ points: [{ x: 4, y: 0.03125 }] }] }];
      const expected = { rows, charts, expectations: [{ passed: true }] };
      contains(await json('runs', 'show', 'baseline'), expected, 'store');
      contains(await json('report', 'out/sweep.jsonl'), expected, 'out');
      const interrupted = { rows: [{ steps: 3 }], unfinished: [{ state: 'interrupted' }] };
      contains(await json('runs', 'show', 'overnight'), interrupted, 'killed');
    }));

  it('stored charts with lists of texts open whole, and their runs can be repeated', () =>
    inProject('results/labels', async ({ json, call }) => {
      const { rows, charts, expectations } = JSON.parse(before('labels/saved/labelled.json'));
      hasTexts(JSON.stringify(charts), '"slow"', '"doubled"', '"high"');
      contains(await json('runs', 'show'), { rows, charts, expectations }, 'store');
      contains(await json('report', 'out'), { rows, charts, expectations }, 'out');
      assert.equal((await call(['runs', 'repeat'], { runsHere: false })).code, 0);
      contains(await json('runs', 'show'), { rows, charts, expectations }, 'repeated');
    }));

  it('a repeated run with a budget has the same numbers, and names the change of version', () =>
    inProject('results', async ({ call }) => {
      const { code, stdout } = await call(['runs', 'repeat', 'baseline']);
      assert.equal(code, 0, stdout);
      hasTexts(stdout, '0.7.0', '1.2.3');
    }));

  it('runs can be named, annotated and pinned, and a damaged run gives exit code 2', () =>
    inProject('results', async ({ json, call, path: project }) => {
      for (const args of [
        ['name', changed, 'small'],
        ['annotate', 'small', 'one rate'],
        ['pin', 'small'],
        ['unpin', sweep],
      ])
        assert.equal((await call(['runs', ...args])).code, 0);
      const runs = [
        { id: changed, name: 'small', comment: 'one rate', pinned: true },
        { id: sweep, name: 'baseline', pinned: false },
      ];
      contains(await json('runs'), runs, 'runs');
      rmSync(path.join(project, `.syncline-runs/${changed}.jsonl`));
      assert.equal((await call(['runs', 'show', changed])).code, 2);
    }));

  it('a continued run keeps its id and name, and completes its folder of results', () =>
    inProject('results', async ({ json, call, path: project }) => {
      assert.equal((await call(['runs', 'continue', 'overnight'])).code, 0);
      const { rows } = JSON.parse(readFileSync(path.join(project, 'out/long.json'), 'utf8'));
      contains(rows, [{ steps: 3 }, { steps: 8e7 }], 'rows');
      contains(await json('runs'), [{ id: killed, state: 'done', name: 'overnight' }], 'runs');
    }));
});
