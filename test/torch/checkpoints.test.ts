/** Interrupted runs on a device, and the weights that a run saves. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { trustedFolder } from './run-model.ts';

const FILE = `experiment long {
  train fromTorch("./model.py", batch: 4, measured: 8, vectors: device, save: "./weights")
    with diloco(adam(0.01), momentum(0.7), period: 4, delay: 1)
    across workers(2, computeTime: exponential(10 ms), compressor: qsgd) for 60 steps
  measure trace(every: 3)
  measure particles
}
experiment onHost {
  train fromTorch("./model.py", batch: 4, measured: 8, save: "./weights") with sgd(0.1) for 2 steps
  measure particles
}`;

const READ_WEIGHTS = `import json, sys, torch, model
for file in sys.argv[1:]:
    net = model.model()
    net.load_state_dict(torch.load(file, weights_only=True))
    print(json.dumps([torch.nn.utils.parameters_to_vector(net.parameters()).tolist(), int(net[1].num_batches_tracked)]))`;

describe('a run on a device', () => {
  const model = readFileSync('test/torch/vectors/interrupted.py', 'utf8');
  const { folder, env, write, start, run } = trustedFolder({ 'model.py': model, 'long.syncline': FILE, plan: '' });
  const checkpoints = (): string[] => readdirSync(path.join(folder, 'cache', 'checkpoints'));
  const countGradients = (stderr: string): number => stderr.split('<gradient>').length - 1;
  let whole: Awaited<ReturnType<typeof run>>;
  before(async () => {
    whole = await run('long.syncline');
    assert.equal(whole.code, 0, whole.stderr);
  });

  it('continues after SIGTERM and after a kill during a write, with the same result', async () => {
    write('plan', 'signal');
    const child = start('run', 'long.syncline', 'long');
    let stderr = '';
    child.stdout.resume();
    child.stderr.on('data', (text) => {
      stderr += text;
      if (stderr.includes('<waiting>') && !child.killed) child.kill('SIGTERM');
    });
    assert.equal((await once(child, 'close'))[0], 143, stderr);
    assert.match(stderr, /saved the checkpoint/);
    assert.equal(checkpoints().length, 1);

    write('plan', 'kill while writing');
    env.SYNCLINE_CHECKPOINT_SECONDS = '0';
    const killed = await run('long.syncline', 'long');
    assert.match(killed.failures('long')[0].message, /Python was killed/);
    assert.equal(checkpoints().filter((name) => name.endsWith('.partial')).length, 1);

    write('plan', '');
    env.SYNCLINE_CHECKPOINT_SECONDS = '';
    const resumed = await run('long.syncline', 'long');
    assert.deepEqual(resumed.summaries('long'), whole.summaries('long'));
    assert.ok(countGradients(resumed.stderr) < 120 - countGradients(stderr), 'both interrupted runs have counted');
    assert.deepEqual(checkpoints(), []);
  });

  it('saves the mean weights and buffers as a `state_dict`, as a run on the host does', () => {
    const records = ['long', 'onHost'].map((name) => whole.summaries(name)[0]);
    const files = records.map(({ id }) => `./weights/${id}.pt`);
    const output = execFileSync(process.env.SYNCLINE_PYTHON ?? '', ['-c', READ_WEIGHTS, ...files], { cwd: folder });
    for (const [k, { notes, particles, metrics }] of records.entries()) {
      const [weights, nBatches] = JSON.parse(String(output).split('\n')[k]) as [number[], number];
      const rows = particles?.rows ?? [];
      assert.ok(notes?.includes(`weights: saved as ${files[k]}`), `${notes}`);
      assert.equal(nBatches, metrics.steps);
      for (const [i, weight] of weights.entries()) {
        assert.ok(Math.abs(weight - rows.reduce((sum, row) => sum + row[i], 0) / rows.length) < 1e-6);
      }
    }
  });
});
