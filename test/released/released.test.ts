/**
 * Everything that version 0.1.0 offered at commit f1900d1 still works: its files, flags, formats, kinds, plugins, the requests of the
 * server, and the commands and settings of the extension. `f1900d1/results` has the output of that version. A change that breaks a line
 * here breaks files or scripts of users; only wrong results may be corrected.
 */

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { sample } from '../size.ts';
import { capabilities, contains, hasAll, keepsFields, linesOf, released, withoutWording } from './compare.ts';

const { folder, before, printed } = released('f1900d1');
const FILES = ['statements.syncline', ...readdirSync(`${folder}/kinds`).map((file) => `kinds/${file}`)];
const ALL = 'results/sentences.syncline';
const MISTAKES = 'results/bad.syncline';

describe('compatibility with version 0.1.0: files', () => {
  for (const file of sample(FILES, 8)) it(`${file}: its claims hold`, () => printed(0, 'test', file));
  it('of plugins, with every define function', () =>
    printed(0, 'test', '--plugin', './plugin/all.ts', 'plugin/all.syncline'));
});

describe('compatibility with version 0.1.0: formats', () => {
  it('run', async () => {
    for (const format of ['json', 'jsonl'])
      keepsFields(linesOf(before(`run-all.${format}`)), linesOf(await printed(0, 'run', ALL, '--format', format)));
    const head = (csv: string): string[] => csv.split('\n')[0].split(',');
    hasAll(head(before('run.csv')), head(await printed(0, 'run', ALL, 'plainTraining', '--format', 'csv')));
    await printed(0, 'run', ALL, 'plainTraining', '--format', 'markdown');
  });

  it('test', async () => {
    const verdicts = (reporter: string): Promise<string> =>
      printed(1, 'test', 'results/fails.syncline', MISTAKES, '--reporter', reporter);
    keepsFields(JSON.parse(before('test.json')), JSON.parse(await verdicts('json')));
    const words = (text: string): string[] => text.match(/[a-z]+(?==")|<[a-z]+|^ {2}[a-z]+(?=:)/gm) ?? [];
    for (const reporter of ['junit', 'tap', 'spec'])
      hasAll(words(before(`test.${reporter}`)), words(await verdicts(reporter)));
  });

  it('check', async () => {
    for (const format of ['json', 'sarif'])
      keepsFields(
        JSON.parse(before(`check.${format}`)),
        JSON.parse(await printed(1, 'check', MISTAKES, '--format', format)),
      );
  });

  it('plan, schedule, list, describe', async () => {
    keepsFields(JSON.parse(before('plan.json')), JSON.parse(await printed(0, 'plan', ALL)));
    const schedule = ['schedule', 'ring', '--on', 'ring(3, bandwidth: 16 GB/s)', '--format'];
    keepsFields(JSON.parse(before('schedule.json')), JSON.parse(await printed(0, ...schedule, 'json')));
    assert.equal(await printed(0, ...schedule, 'csv'), before('schedule.csv'));
    const names = (list: string): string[] =>
      JSON.parse(list).map(({ category, name }: Record<string, string>) => `${category}/${name}`);
    hasAll(names(before('list.json')), names(await printed(0, 'list', '--format', 'json')));
    keepsFields(
      JSON.parse(before('describe.json')),
      JSON.parse(await printed(0, 'describe', 'algorithm/ring', '--format', 'json')),
    );
  });
});

describe('compatibility with version 0.1.0: the command line', () => {
  for (const part of before('options.txt').split('== ').slice(1)) {
    const [command, ...options] = part.split('\n').filter((line, l) => l === 0 || line);
    it(`options of ${command || 'syncline'}`, async () => {
      const help = (await printed(0, ...(command ? [command] : []), '--help')).replace(/\s+/g, ' ');
      const words = options.flatMap((option) =>
        option.startsWith('--') ? [option] : (option.match(/"[^"]*"/g) ?? []),
      );
      assert.deepEqual(
        words.filter((word) => !help.includes(word)),
        [],
      );
    });
  }

  it('exit codes', async () => {
    await printed(2, 'check', 'nowhere.syncline');
    await printed(2, 'run', ALL, 'nowhere');
    await printed(0, 'test', ALL, '--set', 'size=1 MiB', '--seed', '3', '--jobs', '1', '--quick');
  });
});

describe('compatibility with version 0.1.0: the editor', () => {
  it('the server has all capabilities', async () =>
    contains(await capabilities(), JSON.parse(before('capabilities.json')), 'capabilities'));

  it('the manifest has every command, key, menu, setting and export', () =>
    contains(JSON.parse(readFileSync('package.json', 'utf8')), withoutWording(before('manifest.json')), 'manifest'));
});
