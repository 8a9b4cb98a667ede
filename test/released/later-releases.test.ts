/**
 * What 0.3.0 (d8201ead), 0.4.0 (bcaef89b), e4844ecf and 0.5.0 (57547a43) added keeps working: plans, searches, diagnoses, methods written in
 * the language, and their stored results. Values of fitted models may be corrected; stored results keep theirs.
 */

import assert from 'node:assert/strict';
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Category } from '../../runtime/api/descriptor.ts';
import type { ExperimentReport } from '../../runtime/api/report.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import * as author from '../../runtime/sdk/plugin.ts';
import { inFolder } from '../cli/call-cli.ts';
import { sample } from '../size.ts';
import { contains, hasAll, keepsFields, linesOf, type Release, released } from './compare.ts';

const manifest = JSON.parse(readFileSync('package.json', 'utf8'));

/** Arguments can be written without names. */
function keepsOrder(parameters: Readonly<Record<string, readonly string[]>>): void {
  for (const [kind, names] of Object.entries(parameters)) {
    const [category, name] = kind.split('/');
    const now = Object.keys(builtinCatalog.find(category as Category, name)?.params ?? { missing: kind });
    assert.deepEqual(now.slice(0, names.length), names, kind);
  }
}

function keepsCommandsAndSettings(names: Readonly<Record<string, readonly string[]>>): void {
  it('the extension has every command and setting', () => {
    const { commands, configuration } = manifest.contributes;
    hasAll(
      names.commands,
      commands.map(({ command }: { command: string }) => command),
    );
    hasAll(names.settings, Object.keys(configuration.properties));
  });
}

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
  for (const file of ['methods.syncline', 'plans.syncline'])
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
  for (const file of ['methods.syncline', 'fabrics.syncline'])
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
  for (const file of ['studies.syncline', 'collectives.syncline'])
    it(`${file}: its claims hold`, () => printed(0, 'test', '--jobs', '1', file));
  it('parameters keep their order', () => keepsOrder(offered.kinds));
  it('plugins can import every name', () => hasAll(offered.names['./plugin'], Object.keys(author)));
  keepsCommandsAndSettings({ settings: [], ...offered.names });
  storedResults(release);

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
