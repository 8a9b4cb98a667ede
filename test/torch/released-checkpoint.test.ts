import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

const RELEASE = 'test/released/e4844ecf';

describe('a checkpoint of a method that e4844ecf exported', () => {
  it('resumes in a new export, and then equals an uninterrupted run', () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'syncline-released-'));
    try {
      const options = ['--set', 'period=3', '--write', path.join(folder, 'method.py')];
      execFileSync(process.execPath, ['dist/cli.cjs', 'export', `${RELEASE}/torch/exported.syncline`, ...options], {
        stdio: 'pipe',
      });
      const { status, stderr } = spawnSync(
        String(process.env.SYNCLINE_PYTHON),
        [`${RELEASE}/torch/resume.py`, `${RELEASE}/results/checkpoint.pt`],
        { encoding: 'utf8', env: { ...process.env, PYTHONPATH: folder } },
      );
      assert.equal(status, 0, stderr);
    } finally {
      rmSync(folder, { recursive: true, force: true });
    }
  });
});
