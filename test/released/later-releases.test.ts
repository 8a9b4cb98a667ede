/**
 * What 0.3.0 (d8201ead), 0.4.0 (bcaef89b), e4844ecf, 0.5.0 (57547a43) and 0.6.0 (00fb7dca) added keeps working: plans, searches,
 * diagnoses, methods written in the language, and their stored results. Values of fitted models may be corrected; stored results keep theirs.
 */

import assert from 'node:assert/strict';
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { ExperimentReport } from '../../runtime/api/report.ts';
import * as author from '../../runtime/sdk/plugin.ts';
import { type Folder, inFolder } from '../cli/call-cli.ts';
import { sample } from '../size.ts';
import {
  contains,
  hasAll,
  keepsCommandsAndSettings,
  keepsFields,
  keepsOrder,
  linesOf,
  type Release,
  released,
} from './compare.ts';

function storedResults({ folder, before, printed }: Release): void {
  it('stored results have the same rows', async () => {
    const reports = linesOf(await printed(0, 'report', 'results/stored', '--format', 'json')) as ExperimentReport[];
    for (const file of readdirSync(`${folder}/results/stored`).filter((name) => name.endsWith('.json'))) {
      const { experiment, rows }: ExperimentReport = JSON.parse(before(`stored/${file}`));
      contains(reports.find((report) => report.experiment === experiment)?.rows, rows, experiment);
    }
  });

  it('a run accepts stored results and the stored cache', () =>
    inFolder({}, async (place) => {
      cpSync(`${folder}/results`, place.path, { recursive: true });
      const store = { folder: path.join(place.path, 'cache'), limit: 1e9 };
      const { code, stderr } = await place.call(
        ['run', `${folder}/results/stored.syncline`, '--out', 'stored', '--jobs', '1'],
        { store },
      );
      assert.equal(code, 0, stderr);
    }));
}

describe('compatibility with version 0.3.0', () => {
  const release = released('d8201ead');
  const { folder, before, printed } = release;
  const kinds = readdirSync(`${folder}/kinds`).map((file) => `kinds/${file}`);
  for (const file of sample(['statements.syncline', 'own-names.syncline', ...kinds], 4))
    it(`${file}: its claims hold`, () => printed(0, 'test', file));
  it('a plugin can define a parallel layout', () =>
    printed(0, 'test', '--plugin', './plugin/division.ts', 'plugin/division.syncline'));
  it('parameters keep their order', () => keepsOrder(JSON.parse(before('parameters.json'))));
  storedResults(release);

  it('diagnoses keep their fields and exit codes', async () => {
    keepsFields(
      JSON.parse(before('diagnose.json')),
      JSON.parse(await printed(1, 'diagnose', 'data/slow.txt', '--format', 'json')),
    );
    keepsFields(
      JSON.parse(before('usual.json')),
      JSON.parse(await printed(0, 'diagnose', 'data/usual.txt', '--format', 'json')),
    );
  });
});

describe('compatibility with version 0.4.0', () => {
  const release = released('bcaef89b');
  const { before, printed } = release;
  const offered = JSON.parse(before('offered.json'));
  for (const file of sample(['methods.syncline', 'plans.syncline'], 2))
    it(`${file}: its claims hold`, () => printed(0, 'test', file));
  it('parameters keep their order', () => keepsOrder(offered.kinds));
  storedResults(release);

  keepsCommandsAndSettings(offered.names);

  it('a configuration of Hugging Face gives the flags of a plan', async () => {
    const plan = [
      'data/config.json',
      '--on',
      'h100(nodes: 1)',
      '--tokens',
      '1B',
      '--batch',
      '16',
      '--program',
      'megatron',
    ];
    assert.match(await printed(0, 'plan-training', ...plan, '--format', 'flags'), /--global-batch-size 16/);
  });
});

describe('compatibility with e4844ecf', () => {
  const release = released('e4844ecf');
  const { before, printed } = release;
  const offered = JSON.parse(before('offered.json'));
  for (const file of sample(['methods.syncline', 'fabrics.syncline'], 2))
    it(`${file}: its claims hold`, () => printed(0, 'test', file));
  it('parameters keep their order', () => keepsOrder(offered.kinds));
  keepsCommandsAndSettings(offered.names);
  storedResults(release);

  it('results of a PyTorch model open without Python', async () => {
    const { rows } = JSON.parse(await printed(0, 'report', 'results/torch', '--format', 'json'));
    contains(rows, JSON.parse(before('torch/trained.json')).rows, 'rows');
  });
});

describe('compatibility with version 0.5.0', () => {
  const release = released('57547a43');
  const { folder, before, printed } = release;
  const offered = JSON.parse(before('offered.json'));
  const reportsOf = async (...args: string[]) =>
    linesOf(await printed(0, 'report', ...args, '--format', 'json')) as ExperimentReport[];
  for (const file of sample(['studies.syncline', 'collectives.syncline'], 2))
    it(`${file}: its claims hold`, () => printed(0, 'test', '--jobs', '1', file));
  it('parameters keep their order', () => keepsOrder(offered.kinds));
  it('plugins can import every name', () => hasAll(offered.names['./plugin'], Object.keys(author)));
  keepsCommandsAndSettings({ settings: [], ...offered.names });
  storedResults(release);

  it('the name of a measure selects its best value beside a diverged point', async () => {
    const { rows } = JSON.parse(await printed(0, 'run', 'best.syncline', '--format', 'json'));
    assert.equal(rows[1].best, rows[0].valError);
    assert.ok(Math.abs(rows[0].best - 0.999 ** 2000) < 1e-3);
  });

  it("a plugin's metric with a name that is now built in gets no warning", async () => {
    const check = ['check', '--plugin', './plugin/held-out.mjs', 'plugin/own.syncline', '--format', 'github'];
    assert.doesNotMatch(await printed(0, ...check), /::warning/);
  });

  it('stored curves, facets, limits and tables are drawn', async () => {
    const [curves, tuned] = await reportsOf('results/stored');
    const pointsOf = ({ series }: { series: Record<string, unknown>[] }) => ({
      series: series.map(({ points, facet }) => ({ points, facet })),
    });
    contains(curves.charts, [pointsOf(JSON.parse(before('stored/curves.json')).charts[0])], 'curves');
    const [line, { cells, summary }] = JSON.parse(before('stored/tuned.json')).charts;
    const limits = { x: { limits: line.x.limits }, y: { limits: line.y.limits } };
    contains(
      tuned.charts,
      [
        { ...pointsOf(line), ...limits },
        { cells, summary },
      ],
      'tuned',
    );
  });

  it('tables and methods are written as LaTeX, and any collective as MSCCL', async () => {
    assert.match(await printed(0, 'report', 'results/stored', '--format', 'latex'), /\\label\{tab:tuned\}/);
    assert.match(await printed(0, 'export', 'studies.syncline', 'probe', '--format', 'latex'), /\\label\{alg:probe\}/);
    const schedule = ['shifts', '--file', 'collectives.syncline', '--collective', 'alltoall', '--on', 'star'];
    assert.match(await printed(0, 'schedule', ...schedule, '--format', 'msccl'), /coll="alltoall"/);
  });

  for (const name of ['cancelled', 'killed']) {
    it(`the results of a ${name} run open, and a run completes them`, async () => {
      const { rows, unfinished } = JSON.parse(before('cancelled/interrupted.json'));
      contains(await reportsOf(`results/${name}`), [name === 'killed' ? { rows } : { rows, unfinished }], name);
      await inFolder({}, async (place) => {
        cpSync(`${folder}/results`, place.path, { recursive: true });
        writeFileSync(path.join(place.path, 'length.syncline'), 'let last = 5\n');
        const { code, stderr } = await place.call(['run', 'interrupted.syncline', '--jobs', '1', '--out', name]);
        assert.equal(code, 0, stderr);
        const completed = JSON.parse(readFileSync(path.join(place.path, name, 'interrupted.json'), 'utf8'));
        contains(completed.rows, [{ steps: 3 }, { steps: 5 }], 'rows');
      });
    });
  }

  it('the results of an exported script open beside the simulated ones', async () => {
    const [{ rows }] = await reportsOf('results/real.jsonl', '--simulated', 'results/simulated.jsonl');
    // Six steps of gradient descent with a rate of 0.1 on the labels 1 and 3.
    assert.ok(Math.abs(Number(rows[0].loss) - (1 + 4 * 0.81 ** 6) / 2) < 1e-9);
  });
});

describe('compatibility with version 0.6.0', () => {
  const { folder, before, printed } = released('00fb7dca');
  const offered = JSON.parse(before('offered.json'));
  const { killed, data, changed, sweep } = offered.ids;
  for (const file of sample(['graphs.syncline', 'studies.syncline'], 2))
    it(`${file}: its claims hold`, () => printed(0, 'test', '--jobs', '1', file));
  it('parameters keep their order', () => keepsOrder(offered.kinds));
  it('plugins can import every name', () => hasAll(offered.names['./plugin'], Object.keys(author)));
  keepsCommandsAndSettings(offered.names);

  it('plugins can state directions and uploads', async () => {
    const args = ['run', 'plugin/fields.syncline', '--plugin', './plugin/fields.mjs', '--jobs', '1'];
    const { directions } = JSON.parse(await printed(0, ...args, '--format', 'json'));
    contains(directions, { plainError: 'higher', plainScore: 'lower' }, 'directions');
  });

  it('plugins can have fields of their own, and can return the step that they have applied', async () => {
    // The steps of `warm` are 0, 0.05 and three times 0.1.
    for (const [name, loss] of Object.entries({ warm: (0.95 * 0.9 ** 3) ** 2 / 2, display: 0.9 ** 10 })) {
      const args = ['run', `own-fields/${name}.syncline`, '--plugin', `./own-fields/${name}.mjs`, '--format', 'json'];
      const { rows, notes = [] }: ExperimentReport = JSON.parse(await printed(0, ...args));
      assert.ok(Math.abs(Number(rows[0].loss) - loss) < 1e-12, name);
      assert.deepEqual(notes, []);
    }
  });

  /** Runs commands in a copy of the project, with its store of runs and its results in `out`. */
  const inProject = (use: (place: Folder, json: (...args: string[]) => Promise<unknown>) => Promise<void>) =>
    inFolder({}, (place) => {
      cpSync(`${folder}/project`, place.path, { recursive: true });
      cpSync(`${folder}/results/store`, path.join(place.path, '.syncline-runs'), { recursive: true });
      cpSync(`${folder}/results/saved`, path.join(place.path, 'out'), { recursive: true });
      return use(place, async (...args) => JSON.parse((await place.call([...args, '--format', 'json'])).stdout));
    });
  const rowsOf = (file: string): unknown => JSON.parse(before(`saved/${file}`)).rows;

  it('the store of runs opens, with labels and an interrupted run', () =>
    inProject(async (_, json) => {
      const runs = [
        { id: killed, state: 'interrupted' },
        { id: data, state: 'done' },
        { id: changed, experiment: 'sweep', file: 'study.syncline' },
        { id: sweep, name: 'baseline', comment: 'two rates', pinned: true, claims: { hold: 1, total: 1 } },
      ];
      contains(await json('runs'), runs, 'runs');
      contains(await json('runs', 'show', 'baseline'), { rows: rowsOf('sweep.json') }, 'baseline');
      contains(await json('runs', 'show', killed), { rows: [{ steps: 3 }], unfinished: [{}] }, 'killed');
    }));

  it('stored runs are repeated and continued from their own texts and options', () =>
    inProject(async (place, json) => {
      writeFileSync(path.join(place.path, 'rates.syncline'), 'let rates = [0.3]\n');
      assert.equal((await place.call(['runs', 'repeat', sweep])).code, 0);
      assert.equal((await place.call(['runs', 'continue', changed])).code, 0);
      contains(await json('runs', 'show'), { rows: [{ lr: 0.25, n: 2, loss: 0.75 ** 4 / 2 }] }, 'continued');
      writeFileSync(path.join(place.path, 'one.libsvm'), '8 1:1\n');
      assert.equal((await place.call(['runs', 'repeat', data])).code, 1);
    }));

  it('an edited claim applies to stored results, and results of earlier data are kept', () =>
    inProject(async (place, json) => {
      const study = path.join(place.path, 'study.syncline');
      writeFileSync(study, readFileSync(study, 'utf8').replace('loss < 0.5', 'loss < 0.2'));
      const applied = await json('report', 'out/sweep.jsonl', '--apply', 'study.syncline');
      contains(applied, { expectations: [{ passed: false }] }, 'applied');
      writeFileSync(path.join(place.path, 'one.libsvm'), '8 1:1\n');
      contains(await json('run', 'study.syncline', 'data', '--out', 'out'), { rows: [{ loss: 8 }] }, 'new data');
      const earlier = readdirSync(path.join(place.path, 'out/earlier')).find((name) => name.endsWith('.jsonl'));
      contains(await json('report', `out/earlier/${earlier}`), { rows: rowsOf('data.json') }, 'earlier data');
    }));
});
