import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { type Folder, inFolder } from './call-cli.ts';

/** Results written by Syncline 0.1.0. */
const OLD = readFileSync('test/released/f1900d1/results/run.jsonl', 'utf8');
const FILE = `
experiment plainTraining "train PROBLEM with OPTIMIZER for N steps" {
  train quadratic([1, 4]) with sgd(lr) for 50 steps
  vary lr = [0.1, 0.2]
  repeat 2
  seed 3
  measure trace(every: 25)
  measure tailMean(of: "loss")
  expect loss < 1
}
`;
const RINGS = `
experiment plainTraining {
  allreduce size on ring(4, bandwidth: 1 GB/s) using ring
  vary size = [1 KiB, 2 KiB]
}
`;
const NOISY = FILE.replace('quadratic([1, 4]) with sgd(lr)', 'uvToy() with labelNoise(lr)');

/** With results of 0.1.0 in `old`, and a separate store. */
async function inOldFolder(use: (run: Run, folder: Folder) => Promise<void>, old = OLD): Promise<void> {
  await inFolder({ 'a.syncline': FILE, 'rings.syncline': RINGS, 'noisy.syncline': NOISY }, async (folder) => {
    mkdirSync(path.join(folder.path, 'old'));
    writeFileSync(path.join(folder.path, 'old/plainTraining.jsonl'), old);
    const store = { folder: path.join(folder.path, 'kept'), limit: 1e9 };
    await use((...args) => folder.call(['run', ...args], { store }), folder);
  });
}

type Run = (...args: readonly string[]) => ReturnType<Folder['call']>;

describe('results of 0.1.0', () => {
  it('are continued with `--continue`, which gives the same bytes as a complete run', () =>
    inOldFolder(async (run) => {
      const lr = ['a.syncline', '--format', 'jsonl', '--set', 'lr=[0.1, 0.2, 0.3]'];
      const { stdout, stderr } = await run(...lr, '--continue', 'old');
      assert.match(
        stderr,
        /^plainTraining: reused 4 of 6 runs from `old[\\/]plainTraining.jsonl`; the others run now: they have no stored results\n/,
      );
      assert.equal((await run(...lr, '--fresh')).stdout, stdout);
    }));

  it('are continued if `--out` would replace them', () =>
    inOldFolder(async (run) => {
      assert.match(
        (await run('a.syncline', '--out', 'old')).stderr,
        /^plainTraining: reused 4 of 4 runs from `old.*`\n/,
      );
      assert.doesNotMatch((await run('a.syncline', '--out', 'old')).stderr, /took/);
    }));

  it('are computed again if their values have changed since, with a message', () =>
    inOldFolder(async (run) => {
      const rings = await run('rings.syncline', '--continue', 'old');
      assert.match(
        rings.stderr,
        /reused none of 2 runs .*; all run now: networks and workers are timed differently than in /,
      );
      const noisy = await run('noisy.syncline', '--continue', 'old/plainTraining.jsonl');
      assert.match(noisy.stderr, /reused none .*; all run now: `labelNoise` gives different results than in 0.1.0/);
    }));

  it('are not used if a repeated point has different values', () =>
    inOldFolder(
      async (run) => {
        const { stdout, stderr } = await run('a.syncline', '--format', 'csv', '--continue', 'old');
        assert.match(stderr, /reused none of 4 runs .*; all run now: a point that was run again has different results/);
        assert.equal((await run('a.syncline', '--format', 'csv', '--fresh')).stdout, stdout);
      },
      OLD.replaceAll('"distance":0.00515', '"distance":0.00516'),
    ));

  it('cause an error that names the missing folder, file or conflicting option', () =>
    inOldFolder(async (run) => {
      await run('a.syncline', '--out', 'new');
      assert.match(
        (await run('a.syncline', '--continue', 'new')).stderr,
        /there are no results of Syncline 0.1.0 in `new`/,
      );
      assert.match((await run('a.syncline', '--continue', 'no')).stderr, /there is no folder or file `no`/);
      assert.match((await run('a.syncline', '--continue', 'old', '--fresh')).stderr, /remove one of them/);
    }));
});
