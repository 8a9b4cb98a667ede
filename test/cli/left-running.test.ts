/** No process computes on after its command has ended. Linux only, where `/proc` lists the children of a process. */

import assert from 'node:assert/strict';
import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { bundle } from '../bundles.ts';
import { inFolder } from './call-cli.ts';

const training = (steps: string): string =>
  `experiment e { train quadratic(1, 4, noise: 1) with sgd(lr: 0.01) for ${steps} steps }`;

function ofProcess(pid: number | undefined, file: string): string {
  try {
    return readFileSync(`/proc/${pid}/${file}`, 'utf8');
  } catch {
    return '';
  }
}

/** The id of the runner, as soon as it has computed for a second, in ticks of 10 ms. */
async function busyRunner({ pid }: ChildProcessWithoutNullStreams): Promise<number> {
  for (; ; await setTimeout(50)) {
    const runner = Number.parseInt(ofProcess(pid, `task/${pid}/children`), 10);
    if (Number(ofProcess(runner, 'stat').split(') ')[1]?.split(' ')[11]) > 100) return runner;
  }
}

describe('a command that ends', () => {
  const started: ChildProcessWithoutNullStreams[] = [];
  let runner: number | undefined;
  const start = (...args: string[]): ChildProcessWithoutNullStreams => {
    const env = { ...process.env, SYNCLINE_CACHE: 'off' };
    started.push(spawn(process.execPath, [bundle('cli.cjs'), ...args], { env }));
    return started[started.length - 1];
  };
  const runnerEnds = async (): Promise<void> => {
    while (ofProcess(runner, 'cmdline') !== '') await setTimeout(50);
    runner = undefined;
  };
  const callRun = (server: ChildProcessWithoutNullStreams, text: string): void => {
    const params = { name: 'run', arguments: { text, all: true } };
    server.stdin.write(`${JSON.stringify({ jsonrpc: '2.0', id: text, method: 'tools/call', params })}\n`);
  };
  before(function () {
    if (process.platform !== 'linux') this.skip();
  });
  afterEach(() => {
    for (const command of started.splice(0)) command.kill('SIGKILL');
    if (runner && ofProcess(runner, 'cmdline').includes('runner')) process.kill(runner, 'SIGKILL');
  });

  it('by `kill -9` takes its runner with it', async () => {
    const command = start('run', '-');
    command.stdin.end(training('1e11'));
    runner = await busyRunner(command);
    command.kill('SIGKILL');
    await runnerEnds();
  });

  it('`mcp` ends at SIGTERM, after a run and during another', async () => {
    const server = start('mcp');
    callRun(server, training('5'));
    await once(server.stdout, 'data');
    callRun(server, training('1e11'));
    runner = await busyRunner(server);
    server.kill('SIGTERM');
    assert.deepEqual(await once(server, 'exit'), [143, null]);
    await runnerEnds();
  });
});

describe('`submit`', () => {
  it('refuses a search, which has no shards', () =>
    inFolder(
      {
        's.syncline':
          'experiment s { allreduce 1 MiB on h100(1) using nccl(channels: c) search c = 1 .. 4 minimize time }',
      },
      async ({ call }) => {
        const { code, stdout, stderr } = await call(['submit', 's.syncline', '--slurm', '--tasks', '2', '--dry-run']);
        assert.deepEqual([code, stdout], [2, '']);
        assert.match(stderr, /`s` cannot be split into shards/);
      },
    ));
});
