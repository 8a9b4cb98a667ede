/**
 * The same for what version 0.2.0 offered at commit 335b5c08 besides: newer kinds, input formats and commands, and its stored results,
 * shards and finished points.
 */

import assert from 'node:assert/strict';
import { cpSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import * as library from '../../library/index.ts';
import type { Category } from '../../runtime/api/descriptor.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import * as author from '../../runtime/sdk/plugin.ts';
import * as testing from '../../runtime/sdk/testing/testing.ts';
import { type Folder, inFolder } from '../cli/call-cli.ts';
import { capabilities, contains, hasAll, keepsFields, linesOf, released, withoutWording } from './compare.ts';

const { folder, before, printed } = released('335b5c08');
const FILES = ['statements.syncline', ...readdirSync(`${folder}/kinds`).map((file) => `kinds/${file}`)];
const SWEEP = path.join(folder, 'results/sweep.syncline');
const STORED = { out: 'results/stored', jsonl: 'results/all.jsonl', json: 'results/run.json' };

/** Copies stored results, because commands write to their folder. */
const withCopy = (name: string, use: (place: Folder) => Promise<void>): Promise<void> =>
  inFolder({}, async (place) => {
    cpSync(`${folder}/results/${name}`, path.join(place.path, name), { recursive: true });
    await use(place);
  });

describe('compatibility with version 0.2.0: files', () => {
  for (const file of FILES) it(`${file}: its claims hold`, () => printed(0, 'test', file));

  it('of plugins, named and configured', () =>
    inFolder({}, async ({ call }) => {
      assert.equal((await call(['trust', 'config'], { cwd: folder })).code, 0);
      const named = ['test', '--plugin', './plugin/new.ts', 'plugin/new.syncline'];
      for (const args of [named, ['test', 'config/halves.syncline']]) {
        const { code, stdout, stderr } = await call(args, { cwd: folder });
        assert.equal(code, 0, stdout + stderr);
      }
    }));

  it('can leave out the names of arguments', () => {
    const parameters: Record<string, readonly string[]> = JSON.parse(before('parameters.json'));
    for (const [kind, names] of Object.entries(parameters)) {
      const [category, name] = kind.split('/');
      const found = builtinCatalog.find(category as Category, name);
      assert.ok(found, kind);
      const orders = [Object.keys(found.params), found.otherOrder ?? []].map((order) => order.slice(0, names.length));
      assert.ok(
        orders.some((order) => order.join() === names.join()),
        `${kind}: ${names}; now ${orders[0]}`,
      );
    }
  });
});

describe('compatibility with version 0.2.0: stored results', () => {
  const [sizes] = linesOf(before('run.json')) as readonly { readonly rows: unknown }[];
  for (const [what, source] of Object.entries(STORED))
    it(`of ${what} are read with the same figures`, async () => {
      const [now] = linesOf(await printed(0, 'report', source, 'sizes', '--format', 'json')) as readonly {
        readonly rows: unknown;
        readonly expectations: readonly { readonly passed: boolean }[];
      }[];
      keepsFields(sizes, now);
      assert.deepEqual(now.rows, sizes.rows);
      assert.ok(now.expectations.every(({ passed }) => passed));
    });

  it('are replaced by those of the same file and settings', () =>
    withCopy('stored', async ({ call }) => {
      const other = ['run', SWEEP, 'sizes', '--set', 'size=2 MiB', '--out', 'stored'];
      assert.equal((await call(['run', SWEEP, '--out', 'stored', '--format', 'jsonl'])).code, 0);
      assert.equal((await call(other)).code, 2);
      assert.equal((await call([...other, '--force'])).code, 0);
    }));

  it('in shards are merged', () =>
    withCopy('shards', async ({ call }) => {
      const { code, stdout, stderr } = await call(['merge', 'shards', '--out', 'merged', '--format', 'json']);
      assert.equal(code, 0, stderr);
      keepsFields(linesOf(before('run.json')), linesOf(stdout));
      assert.equal((await call(['run', SWEEP, '--shard', '0/2', '--out', 'parts'])).code, 0);
      assert.equal((await call(['merge', 'parts'])).code, 75);
    }));

  it('in the cache do not hinder a run', () =>
    withCopy('cache', async ({ path: place, call }) => {
      const store = { folder: path.join(place, 'cache'), limit: 1e9 };
      const run = await call(['run', `${folder}/results/cached.syncline`, '--format', 'json'], { store });
      keepsFields(linesOf(before('cached.json')), linesOf(run.stdout));
      for (const args of [['cache'], ['cache', '--clear']]) assert.equal((await call(args, { store })).code, 0);
    }));
});

describe('compatibility with version 0.2.0: commands', () => {
  it('list and plan', async () => {
    const names = (list: string): string[] =>
      JSON.parse(list).map(({ category, name }: Record<string, string>) => `${category}/${name}`);
    hasAll(names(before('list.json')), names(await printed(0, 'list', '--format', 'json')));
    keepsFields(JSON.parse(before('plan.json')), JSON.parse(await printed(0, 'plan', 'statements.syncline')));
  });

  it('formats of results', async () => {
    const shown = (format: string): Promise<string> => printed(0, 'report', STORED.out, 'sizes', '--format', format);
    assert.equal((await shown('csv')).split('\n')[0], before('run.csv').split('\n')[0]);
    keepsFields(JSON.parse(before('run.vegaLite')), JSON.parse(await shown('vegaLite')));
    assert.match(await shown('html'), /<svg/);
    for (const format of ['charts', 'markdown', 'ncclTuner', 'parquet']) assert.notEqual(await shown(format), '');
    await printed(0, 'report', STORED.out, 'sizes', '--all');
  });

  it('formats of schedules and issues', async () => {
    const schedule = ['schedule', 'ring', '--on', 'ring(3, bandwidth: 16 GB/s)', '--format'];
    keepsFields(
      JSON.parse(before('schedule.trace')),
      JSON.parse(await printed(0, ...schedule, 'trace', '--size', '1 MiB')),
    );
    assert.equal(await printed(0, ...schedule, 'msccl'), before('schedule.msccl'));
    const marks = (text: string): string[] => text.match(/::\w+|\b\w+(?==)/g) ?? [];
    hasAll(
      marks(before('check.github')),
      marks(await printed(1, 'check', 'results/bad.syncline', '--format', 'github')),
    );
    hasAll(
      marks(before('test.github')),
      marks(await printed(1, 'test', 'results/fails.syncline', '--reporter', 'github')),
    );
  });

  it('standard input, templates and Slurm', () =>
    inFolder({}, async ({ call }) => {
      const input = async () => readFileSync(SWEEP);
      const quick = ['run', '-', '--fresh', '--quick', '--format', 'csv', 'sizes'];
      assert.equal((await call(quick, { input })).code, 0);
      for (const template of ['compare-allreduces', 'tune-optimizer', 'own-network', 'benchmark-log'])
        assert.equal((await call(['new', 'experiment', template, `${template}.syncline`])).code, 0);
      for (const category of ['law', 'barrier', 'engine', 'exporter'])
        assert.equal((await call(['new', 'plugin', category, `my${category}`])).code, 0);
      const site = ['--cpus', '2', '--time', '1:00:00', '--memory', '4G', '--partition', 'p', '--account', 'a'];
      const submit = ['submit', SWEEP, '--slurm', '--tasks', '4', '--at-once', '2', ...site, '--dry-run'];
      const options = /--(?:array|cpus-per-task|time|mem|partition|account)\b[^\n]*/g;
      hasAll(before('submit.txt').match(options) ?? [], (await call(submit)).stdout.match(options) ?? []);
    }));

  for (const file of readdirSync(`${folder}/results/help`)) {
    const name = file.replace('.txt', '');
    it(`options of ${name}`, async () => {
      const isMain = name === 'syncline';
      const help = (await printed(0, ...(isMain ? [] : [name]), '--help')).replace(/\s+/g, ' ');
      const [options] = before(`help/${file}`).split(/\n(?:Formats|Examples):/);
      const words = options.match(isMain ? /^ {2}[a-z]+(?= )|--[a-z]+/gm : /--[a-z]+|"[^"]+"/g) ?? [];
      assert.deepEqual(
        words.filter((word) => !help.includes(word.trim())),
        [],
      );
    });
  }
});

describe('compatibility with version 0.2.0: the package', () => {
  it('exports all names', () => {
    const names: Record<string, readonly string[]> = JSON.parse(before('exports.json'));
    const { exports } = JSON.parse(readFileSync('package.json', 'utf8'));
    const now = { syncline: library, 'syncline/plugin': author, 'syncline/testing': testing };
    for (const [name, module] of Object.entries(now)) {
      assert.ok(exports[name.replace('syncline', '.')], name);
      // The bundle of the library also starts the command line.
      hasAll(
        names[name].filter((one) => one !== 'commandLine'),
        Object.keys(module),
      );
    }
  });

  it('has every command, key, menu and setting, and the server every capability', async () => {
    const manifest = JSON.parse(readFileSync('package.json', 'utf8'));
    const released = JSON.parse(before('manifest.json'));
    // A view keeps its id, but may move to another container.
    for (const { contributes } of [manifest, released])
      contributes.views = Object.values<{ id: string }[]>(contributes.views).flatMap((views) =>
        views.map(({ id }) => id),
      );
    contains(manifest, withoutWording(JSON.stringify(released)), 'manifest');
    contains(await capabilities(), JSON.parse(before('capabilities.json')), 'capabilities');
  });
});
