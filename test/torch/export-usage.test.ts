/** Exported files as users run them: as an optimizer of PyTorch, and with the training script under torchrun. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { exportAll } from '../driver/pytorch/export-all.ts';
import { warmPythonWithOptimizers } from './warm-python.ts';

const PYTHON = process.env.SYNCLINE_PYTHON ?? '';
const CLI = path.resolve('dist/cli.cjs');

const METHODS = {
  adamw: 'adamw(lr: 0.01)',
  diloco: 'diloco(adam(lr: 0.01), momentum(lr: 0.7), period: 4)',
  marina: 'marina(lr: 0.05, p: 0, compress: topK(50%))',
  unnamed: 'unnamed',
};

describe('an exported optimizer', () => {
  let folder: string;
  before(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'syncline-export-'));
  });
  after(() => rmSync(folder, { recursive: true, force: true }));

  it('works with schedulers, closures and clipping, and explains mistakes', async () => {
    const [marina] = /^optimizer marina.*?^\}/ms.exec(readFileSync('examples/more-methods.syncline', 'utf8')) ?? [];
    const experiments = Object.entries(METHODS).map(
      ([name, method]) => `experiment ${name}Run { train quadratic([1]) with ${method} across workers(2) for 1 steps }`,
    );
    const all = await exportAll([marina, 'optimizer unnamed { x = x - gradient }', ...experiments].join('\n'));
    for (const [i, name] of Object.keys(METHODS).entries()) {
      const { exported } = all[i];
      writeFileSync(path.join(folder, `${name}.py`), 'python' in exported ? exported.python : '');
    }
    execFileSync(await warmPythonWithOptimizers(), ['test/torch/export/use_optimizer.py', folder], { stdio: 'pipe' });
  });

  it('trains the model of `fromTorch` with its script under torchrun', () => {
    const env = { ...process.env, XDG_CONFIG_HOME: path.join(folder, 'config'), GLOO_SOCKET_IFNAME: 'lo' };
    const run = (program: string, ...args: string[]): string =>
      execFileSync(program, args, { cwd: folder, env, encoding: 'utf8', stdio: 'pipe' });
    copyFileSync('test/torch/export/model.py', path.join(folder, 'net.py'));
    const text = `experiment sites { train fromTorch("./net.py", batch: 16) with ${METHODS.diloco} across workers(2) for 30 steps }`;
    writeFileSync(path.join(folder, 'sites.syncline'), text);
    run(process.execPath, CLI, 'trust', '.');
    run(process.execPath, CLI, 'export', 'sites.syncline', '--write', 'method.py', '--script', 'train.py', '--package');
    const torchrun = [
      '-m',
      'torch.distributed.run',
      '--standalone',
      '--local-addr',
      '127.0.0.1',
      '--nproc-per-node',
      '2',
    ];
    const log = run(PYTHON, ...torchrun, 'train.py', '--every', '1', '--checkpoint', 'saved');
    const losses = [...log.matchAll(/^step \d+: loss (.*)$/gm)].map(([, loss]) => Number(loss));
    assert.equal(losses.length, 30);
    assert.ok(Math.max(...losses.slice(-3)) < 0.8 * losses[0], log);
    assert.deepEqual(readdirSync(path.join(folder, 'saved')).sort(), ['rank0.pt', 'rank1.pt']);
  });
});
