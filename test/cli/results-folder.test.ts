import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { Writable } from 'node:stream';
import { decodeRecords } from '../../runtime/base/records/decode.ts';
import { temporaryNameOf } from '../../runtime/host/files/temporary-files.ts';
import { bundle } from '../bundles.ts';
import { type Called, type Folder, inFolder } from './call-cli.ts';
import { RINGS } from './sample-files.ts';

const FILES = { 'rings.syncline': RINGS, file: '' };
const RUN = ['run', 'rings.syncline', '--out', 'out'];
const WHOLE = ['rings.json', 'rings.jsonl', 'rings.sources'];

describe('a folder for results', () => {
  it('accepts two equal runs at the same time', () =>
    inFolder(FILES, async ({ path: folder, call }) => {
      const both = await Promise.all([call(RUN), call(RUN)]);
      assert.deepEqual(
        both.map(({ code }) => code),
        [0, 0],
      );
      const alone = await call([...RUN.slice(0, 2), '--out', 'alone']);
      assert.equal(both[1].stdout, alone.stdout);
      assert.deepEqual(readdirSync(path.join(folder, 'out')).sort(), WHOLE);
      for (const name of WHOLE)
        assert.equal(
          readFileSync(path.join(folder, 'out', name), 'utf8'),
          readFileSync(path.join(folder, 'alone', name), 'utf8'),
        );
    }));

  it('keeps the results of the first of two different runs, and refuses the other with a message', () =>
    inFolder(FILES, async ({ path: folder, call }) => {
      const store = { folder: path.join(folder, 'kept'), limit: 1e9 };
      const runs = await Promise.all(
        ['1 KiB', '4 KiB'].map((size) => call([...RUN, '--set', `size=${size}`], { store })),
      );
      const [first, second] = runs.toSorted((a, b) => a.code - b.code);
      assert.deepEqual([first.code, second.code], [0, 2]);
      assert.match(
        second.stderr,
        /\nerror: `out[\\/]rings.jsonl` holds a different result: it has --set size=. KiB; choose another/,
      );
      assert.notEqual(second.stdout, '');
      const { stdout } = await call(['report', 'out/rings.jsonl']);
      assert.equal(stdout.split('\n✓')[0], first.stdout.split('\n✓')[0]);
    }));

  it('is refused before the run if it is not writable', () =>
    inFolder(FILES, async ({ call }) => {
      for (const shard of [[], ['--shard', '0/2']]) {
        const { code, stdout, stderr } = await call([...RUN.slice(0, 2), '--out', 'file/results', ...shard]);
        assert.deepEqual([code, stdout], [2, '']);
        assert.match(
          stderr,
          /^error: `.*file[\\/]results` cannot be written to: part of the path is a file, not a folder\n$/,
        );
      }
    }));

  it('keeps its results if the disk is full, and the command asks to try again', function () {
    if (process.platform === 'win32') this.skip();
    return inFolder(FILES, async ({ path: folder, call }) => {
      await call(RUN);
      const before = WHOLE.map((name) => readFileSync(path.join(folder, 'out', name), 'utf8'));
      // Limits files to one block of 512 or 1024 B.
      const command = `ulimit -f 1; exec "$0" "$@"`;
      const env = { ...process.env, SYNCLINE_CACHE: 'off' };
      const args = ['-c', command, process.execPath, bundle('cli.cjs'), ...RUN];
      const { status, stdout, stderr } = spawnSync('sh', args, { cwd: folder, env, encoding: 'utf8' });
      assert.equal(status, 75, stderr);
      assert.match(stdout, /slower < 1/);
      assert.match(stderr, /\nerror: `.*out` cannot be written to: EFBIG/);
      // On a slow machine, the run lasts long enough to keep its points for the next try.
      const names = readdirSync(path.join(folder, 'out')).filter((name) => !name.startsWith('.resume-'));
      assert.deepEqual(names.sort(), WHOLE);
      assert.deepEqual(
        WHOLE.map((name) => readFileSync(path.join(folder, 'out', name), 'utf8')),
        before,
      );
    });
  });

  it('keeps a whole result until another one is whole; an interrupted run lies beside it and goes on', () =>
    inFolder({ 'sweep.syncline': SWEEP }, async (place) => {
      const { path: folder, call } = place;
      const store = { folder: path.join(folder, 'kept'), limit: 1e9 };
      const names = () => readdirSync(path.join(folder, 'out')).sort();
      const textOf = (name: string) => readFileSync(path.join(folder, 'out', name), 'utf8');
      await call(SWEEP_RUN, { store });
      const before = textOf('sweep.jsonl');

      const stopped = await stoppedAfter(6, place, { store }, '--fresh');
      assert.equal(stopped.code, 130);
      assert.match(
        stopped.stderr,
        /\nsweep: out[\\/]sweep.jsonl keeps the 20 runs from before; out[\\/]sweep.unfinished has the 5 runs from this run\n$/,
      );
      assert.deepEqual(
        [names(), textOf('sweep.jsonl')],
        [['sweep.json', 'sweep.jsonl', 'sweep.sources', 'sweep.unfinished'], before],
      );
      assert.equal(nRunsIn(textOf('sweep.unfinished')), 5);
      assert.match((await call(['report', 'out/sweep.unfinished'])).stdout, /│ +5 │/);

      await stoppedAfter(3, place, { store }, '--fresh');
      assert.equal(nRunsIn(textOf('sweep.unfinished')), 5, 'more is kept');
      assert.equal((await call(SWEEP_RUN, { store })).code, 0);
      assert.deepEqual([names(), textOf('sweep.jsonl')], [['sweep.json', 'sweep.jsonl', 'sweep.sources'], before]);
    }));

  it('has the finished points of a first run that was interrupted, and never fewer', () =>
    inFolder({ 'sweep.syncline': SWEEP }, async (place) => {
      const nStored = () => nRunsIn(readFileSync(path.join(place.path, 'out/sweep.jsonl'), 'utf8'));
      await stoppedAfter(6, place);
      assert.equal(nStored(), 5);
      await stoppedAfter(3, place);
      assert.equal(nStored(), 5);
      await stoppedAfter(9, place);
      assert.equal(nStored(), 8);
    }));

  it('is not touched by a run that is killed before its first point, which asks for another try', function () {
    if (process.platform === 'win32') this.skip();
    return inFolder(FILES, async ({ path: folder, call }) => {
      writeFileSync(path.join(folder, 'killed.cjs'), "process.kill(process.pid, 'SIGKILL');\n");
      const killed = { runnerPath: path.join(folder, 'killed.cjs'), runsHere: false };
      const first = await call(RUN, killed);
      assert.deepEqual([first.code, readdirSync(path.join(folder, 'out'))], [75, []]);
      // What such a run has left until version 0.2.0.
      writeFileSync(path.join(folder, 'out/rings.jsonl'), '');
      assert.equal((await call(RUN)).code, 0);
      const whole = readFileSync(path.join(folder, 'out/rings.jsonl'), 'utf8');
      assert.equal((await call(RUN, killed)).code, 75);
      assert.equal(readFileSync(path.join(folder, 'out/rings.jsonl'), 'utf8'), whole);
    });
  });

  it('loses the temporary files of killed runs when the next one begins, but not those of others', () =>
    inFolder(FILES, async ({ path: folder, call }) => {
      await call(RUN);
      const id = '8de8c529-ff6c-4a56-8fc3-dabd79075632';
      const own = temporaryNameOf('rings.jsonl');
      const ended = own.replace(/\d+\.tmp$/, '99999999.tmp');
      const elsewhere = `rings.json.${id}.another-machine~12.tmp`;
      for (const name of [ended, own, elsewhere, `rings.jsonl.${id}.tmp`, `${id}.tmp`, 'notes.tmp'])
        writeFileSync(path.join(folder, 'out', name), '');
      await call(RUN);
      assert.deepEqual(readdirSync(path.join(folder, 'out')).sort(), [...WHOLE, own, elsewhere, 'notes.tmp'].sort());
    }));
});

/** Twenty points that take some milliseconds each. */
const SWEEP = `
experiment sweep {
  train quadratic(dimension: 20, condition: 10) with sgd(lr: 0.01) for n * 1000 steps
  vary n = 1 .. 20 by 1
}
`;
const SWEEP_RUN = ['run', 'sweep.syncline', '--out', 'out'];

const nRunsIn = (text: string): number => decodeRecords(text).filter(({ type }) => type === 'summary').length;

/** Interrupts the run after some records, of which the first is the header. */
function stoppedAfter(
  nRecords: number,
  { call }: Folder,
  parts: Parameters<Folder['call']>[1] = {},
  ...options: readonly string[]
): Promise<Called> {
  const abort = new AbortController();
  let nSeen = 0;
  const stdout = new Writable({
    write(_piece, _encoding, done) {
      if (++nSeen === nRecords) abort.abort();
      done();
    },
  });
  const { signal: interrupt } = abort;
  return call([...SWEEP_RUN, ...options, '--format', 'jsonl'], { ...parts, stdout, interrupt, runsHere: false });
}
