/**
 * Runs `syncline submit` on a real Slurm with one node, which `scripts/setup/setup-slurm.sh` starts. Started by
 * `scripts/test/test-slurm.sh`.
 */
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout } from 'node:timers/promises';
import { bundle } from '../bundles.ts';
import { withCommands } from '../cli/with-commands.ts';

const SWEEP = `topology pod = torus(4, 4, bandwidth: 16 GB/s, latency: 150 ns)

experiment rings "Rings" {
  allreduce size on pod using ring
  vary size = 1 KiB .. 64 MiB by *2
  expect time < 1 s
}

experiment trees "Trees" {
  allreduce size on pod using multitree
  vary size = [1 MiB, 2 MiB, 3 MiB]
}
`;
const SUBMIT = ['submit', 'my sweep.syncline', '--slurm', '--tasks', '3', '--out', "it's/here"];

let folder: string;
before(async () => {
  // Refuses any other Slurm, because jobs there cost money.
  assert.match(process.env.SLURM_CONF ?? '', /syncline-slurm/, 'run this with `scripts/test/test-slurm.sh`');
  folder = await mkdtemp(path.join(tmpdir(), 'syncline-slurm-'));
  writeFileSync(path.join(folder, 'my sweep.syncline'), SWEEP);
});
after(() => rm(folder, { recursive: true, force: true }));
const inOut = (...names: readonly string[]): string => path.join(folder, "it's/here", ...names);

interface Ended {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** `leaveAfter`: presses Ctrl-C after this output. */
async function syncline(args: readonly string[], leaveAfter?: string): Promise<Ended> {
  const child = spawn(process.execPath, [bundle('cli.cjs'), ...args], { cwd: folder });
  let said = '';
  child.stderr.setEncoding('utf8').on('data', (piece: string) => {
    const isTime = leaveAfter !== undefined && !said.includes(leaveAfter) && (said + piece).includes(leaveAfter);
    said += piece;
    if (isTime) child.kill('SIGINT');
  });
  const ended = new Promise<number | null>((resolve) => child.once('close', resolve));
  return { stdout: await text(child.stdout), code: await ended, stderr: said };
}

const slurm = (command: string, ...args: readonly string[]): string =>
  execFileSync(command, args, { encoding: 'utf8' });
const submitted = (): { readonly array: string; readonly merge: string } =>
  JSON.parse(readFileSync(inOut('slurm/submitted.json'), 'utf8'));
async function jobsAreOver(): Promise<void> {
  while (slurm('squeue', '--noheader') !== '') await setTimeout(300);
}

/** A requeued task waits for two minutes unless it is released. */
async function release(task: string): Promise<void> {
  // Slurm kills a task that starts again in the second in which its credential was revoked.
  await setTimeout(2000);
  slurm('scontrol', 'update', `jobid=${task}`, 'starttime=now');
}

describe('syncline submit --slurm', () => {
  it('prints the scripts of its jobs, and submits nothing', async () => {
    const { code, stdout } = await syncline([...SUBMIT, '--time', '10:00', '--at-once', '2', '--dry-run']);
    assert.equal(code, 0);
    assert.match(stdout, /^#!\/bin\/sh\n#SBATCH --job-name=/);
    assert.match(stdout, /\n#SBATCH --array=0-2%2\n(?:.*\n)*#SBATCH --time=10:00\n/);
    assert.equal(existsSync(inOut()), false);
  });

  it('can be interrupted and continued with the same command, and has the results of a single run', async () => {
    const left = await syncline(SUBMIT, ' waiting');
    assert.equal(left.code, 130, left.stderr);
    assert.match(left.stderr, /repeat the command to follow them/);
    const found = await syncline(SUBMIT);
    assert.equal(found.code, 0, found.stderr);
    const whole = await syncline(['run', 'my sweep.syncline', '--out', 'whole']);
    assert.equal(found.stdout, whole.stdout);
    // Shards do not carry their texts.
    for (const name of readdirSync(path.join(folder, 'whole')).filter((one) => !one.endsWith('.sources')))
      assert.equal(readFileSync(inOut(name), 'utf8'), readFileSync(path.join(folder, 'whole', name), 'utf8'), name);
  });

  it('merges after a failed task, names its shard, and submits only this one again', async () => {
    rmSync(inOut('shards/rings.1-of-3.jsonl'));
    const { array } = submitted();
    assert.equal((await syncline([...SUBMIT, '--detach'])).code, 0);
    const again = submitted();
    assert.notEqual(again.array, array);
    assert.match(readFileSync(inOut('slurm/array.sh'), 'utf8'), /--array=1\n/);
    slurm('scancel', `${again.array}_1`);
    await jobsAreOver();
    const log = readdirSync(inOut('slurm')).find((name) => name === `merge.${again.merge}.log`);
    if (!existsSync(inOut('shards/rings.1-of-3.jsonl')))
      assert.match(readFileSync(inOut('slurm', String(log)), 'utf8'), /1 of 3 shards missing: 1/);
    assert.equal((await syncline(SUBMIT)).code, 0);
  });

  it('continues after a task was requeued', async () => {
    rmSync(inOut('shards'), { recursive: true });
    assert.equal((await syncline([...SUBMIT, '--detach'])).code, 0);
    const { array } = submitted();
    while (!slurm('squeue', '--noheader', '--array', `--jobs=${array}`, '--format=%T').includes('RUNNING'))
      await setTimeout(50);
    slurm('scontrol', 'requeue', `${array}_0`);
    const state = (): string => slurm('scontrol', 'show', 'job', `${array}_0`);
    while (!state().includes('JobState=PENDING')) await setTimeout(100);
    await release(`${array}_0`);
    assert.equal((await syncline(SUBMIT)).code, 0);
  });

  it('rejects a folder with jobs of another text, and too many tasks', async () => {
    const other = await syncline([...SUBMIT, '--set', 'size=1 MiB']);
    assert.equal(other.code, 2);
    assert.match(other.stderr, /holds a submission of a different file or with different settings/);
    const many = await syncline(['submit', 'my sweep.syncline', '--slurm', '--tasks', '2000']);
    assert.deepEqual([many.code, many.stdout], [2, '']);
    assert.match(many.stderr, /this Slurm cluster allows arrays of at most 1001 tasks, found 2000/);
  });
});

describe('a site with its own rules', () => {
  /** Runs `use` with a shell script in front of the real `sbatch`, like a site's `cli_filter` plugin. */
  async function withFilter(script: string, use: () => Promise<void>): Promise<void> {
    const bin = await mkdtemp(path.join(folder, 'bin-'));
    writeFileSync(path.join(bin, 'sbatch'), `#!/bin/sh\nPATH=\${PATH#*:}\n${script}\n`);
    await withCommands(bin, ['sbatch'], use);
  }
  const held = (out: string) => [...SUBMIT.slice(0, 3), '--tasks', '1', '--out', out, '--sbatch=--hold', '--detach'];
  const queued = (format: string): string[] => slurm('squeue', '--noheader', `--format=${format}`).trim().split('\n');

  it('gets one array and gives results if it refuses the merge job', () =>
    withFilter('case "$*" in *merge.sh) set -- --constraint=absent "$@" ;; esac\nexec sbatch "$@"', async () => {
      assert.match((await syncline(held('refused'))).stderr, /merge job was not accepted.*Invalid feature/);
      assert.match((await syncline(held('refused'))).stderr, /was already submitted/);
      const [array, ...others] = queued('%F');
      assert.deepEqual(others, []);
      slurm('scontrol', 'release', array);
      assert.equal((await syncline(held('refused').slice(0, -1))).code, 0);
      assert.ok(existsSync(path.join(folder, 'refused/rings.jsonl')));
    }));

  it('gets one array if its answer is lost, and both jobs keep a constraint', async () => {
    await withFilter('sbatch "$@" >/dev/null\necho "Socket timed out on send/recv operation" >&2\nexit 1', async () =>
      assert.equal((await syncline(held('lost'))).code, 75),
    );
    assert.match((await syncline(held('lost'))).stderr, /was already submitted/);
    slurm('scancel', ...queued('%F'));
    await jobsAreOver();
    await syncline([...held('lost'), '--sbatch=--constraint=fast']);
    assert.deepEqual(queued('%f'), ['fast', 'fast']);
    slurm('scancel', ...queued('%F'));
    await jobsAreOver();
  });
});

describe('a tuned comparison on Slurm', () => {
  const TUNED = `experiment tuned {
  train quadratic([1, 4], noise: 0.1) with method for 600_000 steps
  vary method = [sgd(lr), momentum(lr)]
  search lr = 0.001 .. 0.1 log
  minimize loss within 8 runs
}`;

  it('has a task per search, which requeues itself when it is warned of its time limit', async () => {
    writeFileSync(path.join(folder, 'tuned.syncline'), TUNED);
    const command = [
      'submit',
      'tuned.syncline',
      '--slurm',
      '--out',
      'tuned',
      '--at-once',
      '1',
      '--sbatch=--comment=two words',
    ];
    const cache = path.join(folder, 'tuned-cache');
    const { stderr } = await syncline([...command, `--sbatch=--export=ALL,SYNCLINE_CACHE=${cache}`, '--detach']);
    const task = `${/submitted 2 tasks as job (\d+)/.exec(stderr)?.[1]}_0`;
    const log = path.join(folder, `tuned/slurm/task.${task}.log`);
    const said = (): string => readFileSync(log, 'utf8');
    while (!existsSync(cache) || !existsSync(log)) await setTimeout(50);
    // Before its first finished run, the task refuses.
    for (let nWarnings = 1; !said().includes('requeuing'); nWarnings++) {
      slurm('scancel', '--batch', '--signal=USR2', task);
      while (said().split('the time limit is near').length <= nWarnings) {
        assert.doesNotMatch(said(), /wrote/);
        await setTimeout(50);
      }
    }
    while (!slurm('squeue', '--noheader', `--jobs=${task}`, '--format=%T').includes('PENDING')) await setTimeout(200);
    await release(task);
    await jobsAreOver();
    await syncline(['run', 'tuned.syncline', '--out', 'whole']);
    const [merged, whole] = ['tuned', 'whole'].map((out) =>
      readFileSync(path.join(folder, out, 'tuned.jsonl'), 'utf8'),
    );
    assert.equal(merged, whole);
  });
});
