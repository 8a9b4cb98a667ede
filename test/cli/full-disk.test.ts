/**
 * Commands on a full disk or in a folder that cannot be written to: a message and an exit code instead of a stack
 * trace.
 */

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { bundle } from '../bundles.ts';
import { itLong } from '../size.ts';
import { inFolder } from './call-cli.ts';
import { RINGS } from './sample-files.ts';

/** Runs a command that may write this number of blocks to a file, of 512 or 1024 B each. */
function limited(nBlocks: number, cwd: string, command: string) {
  const env = {
    ...process.env,
    SYNCLINE_CACHE: 'off',
    XDG_CONFIG_HOME: path.join(cwd, 'config'),
    SYNCLINE: bundle('cli.cjs'),
  };
  const script = `ulimit -f ${nBlocks}; "${process.execPath}" "$SYNCLINE" ${command}`;
  return spawnSync('sh', ['-c', script], { cwd, env, encoding: 'utf8' });
}

describe('a full disk', () => {
  before(function () {
    if (process.platform === 'win32') this.skip();
  });

  itLong('under standard output ends a command with 75', () =>
    inFolder({ 'rings.syncline': RINGS }, async ({ path: cwd }) => {
      for (const command of ['list', 'run rings.syncline --format jsonl']) {
        const { status, stderr } = limited(2, cwd, `${command} > printed`);
        assert.equal(status, 75, stderr);
        assert.match(stderr, /\nerror: standard output cannot be written to: EFBIG.*\n$/);
        assert.ok(readFileSync(path.join(cwd, 'printed')).length > 0);
      }
      if (!existsSync('/dev/full')) return;
      assert.match(limited(100, cwd, 'list > /dev/full').stderr, /written to: the disk is full\n$/);
      const { status, stdout } = limited(100, cwd, 'run rings.syncline --format csv 2> /dev/full');
      assert.deepEqual([status, stdout.split('\n').length], [0, 6], 'progress is not needed');
    }),
  );

  itLong('keeps the list of trusted folders', () =>
    inFolder({}, async ({ path: cwd }) => {
      assert.equal(limited(100, cwd, 'trust .').status, 0);
      const { status, stderr } = limited(0, cwd, 'trust /tmp');
      assert.equal(status, 75, stderr);
      assert.match(stderr, /^error: the list of trusted folders cannot be written to: EFBIG/);
      assert.equal(limited(0, cwd, 'trust --list | cat').stdout, `${cwd}\n`);
    }),
  );

  itLong('leaves no part of what `new` creates', () =>
    inFolder({}, async ({ path: cwd }) => {
      for (const command of ['new plugin topology star', 'new experiment benchmark-log']) {
        const { status, stderr } = limited(1, cwd, command);
        assert.equal(status, 75, stderr);
        assert.match(stderr, /^error: `.*` cannot be written to: EFBIG/);
        assert.deepEqual(readdirSync(cwd), []);
      }
    }),
  );
});
