/** The report charges work to the test file that causes it. The files use known amounts of CPU time, on any machine. */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { inFolder } from '../cli/call-cli.ts';

const MODULE = path.resolve('scripts/test/file-cpu-times.mjs');
const SECONDS_OF_WORK = 0.3;
/** Linux counts four kinds of time, each in steps of 0.01 s. */
const RESOLUTION = 0.04;

const FILES = {
  'work.cjs': `
    const start = process.cpuUsage();
    const used = ({ user, system }) => (user + system) / 1e6;
    while (used(process.cpuUsage(start)) < ${SECONDS_OF_WORK});`,
  'a.test.cjs': `describe('a', () => { it('does nothing', () => {}); });`,
  'b.test.cjs': `
    describe('in a hook', () => {
      before(() => require('./work.cjs'));
      it('does nothing', () => {});
    });
    describe('in a child', () => {
      it('works', () => require('node:child_process').spawnSync(process.execPath, ['work.cjs']));
    });`,
  'runner.mjs': `
    import { spawnSync } from 'node:child_process';
    import { collectFileCpuTimes } from '${pathToFileURL(MODULE)}';
    const finish = collectFileCpuTimes('times.tsv');
    spawnSync(process.execPath, process.argv.slice(2));
    finish();`,
};

describe('the CPU time of a test file', () => {
  before(function () {
    if (process.platform !== 'linux') this.skip();
  });

  for (const mode of ['--no-parallel', '--parallel']) {
    it(`includes its hooks and child processes, with ${mode}`, () =>
      inFolder(FILES, async ({ path: cwd }) => {
        const mocha = [path.resolve('node_modules/mocha/bin/mocha.js'), mode, '--jobs=2', '--timeout=0'];
        spawnSync(process.execPath, ['runner.mjs', ...mocha, '--require', MODULE, '*.test.cjs'], { cwd });
        const report = readFileSync(path.join(cwd, 'times.tsv'), 'utf8');
        assert.match(report, /^[\d.]+\tb\.test\.cjs\n[\d.]+\ta\.test\.cjs\n$/);
        assert.ok(Number.parseFloat(report) >= 2 * SECONDS_OF_WORK - RESOLUTION, report);
      }));
  }
});
