/** A terminated `npm test` leaves none of its processes running. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { pathToFileURL } from 'node:url';
import { inFolder } from '../cli/call-cli.ts';

const FILES = {
  'runner.mjs': `
    import { spawn, spawnSync } from 'node:child_process';
    import { endDescendantsOnTermination } from '${pathToFileURL('scripts/test/termination.mjs')}';
    endDescendantsOnTermination();
    spawnSync(process.execPath, ['detach.cjs'], { stdio: 'inherit' });
    spawn(process.execPath, ['endless.cjs'], { stdio: 'inherit', env: {} });`,
  'detach.cjs': `
    const { spawn } = require('node:child_process');
    spawn(process.execPath, ['endless.cjs'], { stdio: 'inherit', detached: true }).unref();`,
  'endless.cjs': `
    if (process.env.IGNORES_SIGTERM) process.on('SIGTERM', () => {});
    setInterval(() => {}, 1000);
    console.log('started');`,
};

/** Returns when the output closes, which needs the end of all processes that share it. */
function assertEnds(
  [file, ...args]: readonly string[],
  signal: NodeJS.Signals,
  env: NodeJS.ProcessEnv,
  exitCode: number | null,
): Promise<void> {
  return inFolder(FILES, async ({ path: cwd }) => {
    const child = spawn(file, args, { cwd, env, stdio: ['ignore', 'pipe', 'inherit'] });
    let nStarted = 0;
    createInterface(child.stdout).on('line', () => {
      if (++nStarted === 2) child.kill(signal);
    });
    const [code] = await once(child, 'close');
    assert.equal(nStarted, 2);
    assert.equal(code, exitCode);
  });
}

describe('a terminated `npm test`', () => {
  before(function () {
    if (process.platform !== 'linux') this.skip();
  });

  it('ends its children, and an orphan that ignores SIGTERM', async () => {
    await assertEnds([process.execPath, 'runner.mjs'], 'SIGTERM', { IGNORES_SIGTERM: '1' }, 143);
  });

  it('ends them after Ctrl-C', async () => {
    await assertEnds([process.execPath, 'runner.mjs'], 'SIGINT', {}, 130);
  });

  it('ends them if only the shell of npm receives the signal', async () => {
    const shell = ['/bin/sh', '-c', '"$0" runner.mjs; exit', process.execPath];
    await assertEnds(shell, 'SIGTERM', { npm_lifecycle_event: 'test' }, null);
  });
});
