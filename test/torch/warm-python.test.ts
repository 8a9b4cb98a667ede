/** Other tests rely on the exit code of a warm Python to notice a failed assertion. */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { trustedFolder } from './run-model.ts';
import { warmPython } from './warm-python.ts';

describe('a warm Python', () => {
  const { folder, write } = trustedFolder({});

  for (const [script, status] of [
    ['pass', 0],
    ['raise SystemExit(0)', 0],
    ['assert False', 1],
    ['raise SystemExit(1)', 1],
    ['import os; os.kill(os.getpid(), 9)', 1],
    ['import os; assert os.fork() == 0', 1],
  ] as const) {
    it(`exits with ${status} after \`${script}\``, async () => {
      write('script.py', script);
      assert.equal(spawnSync(await warmPython(), ['script.py'], { cwd: folder }).status, status);
    });
  }
});
