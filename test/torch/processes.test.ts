/** A sweep on several Python processes, and from the library. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import path from 'node:path';
import { bundle } from '../bundles.ts';
import { trustedFolder } from './run-model.ts';

const MODEL = `import glob, os, signal, sys, time, torch
sys.path.append(${JSON.stringify(path.resolve('test/torch/device'))})
import mock_gpu
os.environ["MOCK_VISIBLE_DEVICES"] = "1,3,4,6"
visible = os.environ["MOCK_VISIBLE_DEVICES"].split(",")
torch.mock.device_count = lambda: len(visible)
def model(): return torch.nn.Linear(2, 1)
def data(): return torch.linspace(0, 1, 40).reshape(20, 2), torch.ones(20, 1)
def loss(model, batch):
    if torch.is_grad_enabled():
        if len(batch[0]) == 7: os.kill(os.getpid(), signal.SIGKILL)
        # Continues only when as many GPUs compute at the same time.
        open(f"gpu-{visible[0]}", "w").close()
        while len(glob.glob("gpu-*")) < 4: time.sleep(0.05)
    return (model(batch[0]) - batch[1]).square().mean()
`;
const TEXT = `experiment gpus {
  train fromTorch("./model.py", batch: 4, device: "mock") with sgd(lr) across workers(2) for 3 steps
  vary lr = 0.1 .. 0.8 in 8
}
experiment cpus {
  train fromTorch("./model.py", batch: size, save: "./w") with sgd(0.1) for 3 steps
  vary size = [3, 4, 7]
}`;

describe('a sweep of a PyTorch model', () => {
  const { folder, env, run } = trustedFolder({ 'model.py': MODEL, 'a.syncline': TEXT }, { ownPython: true });
  env.MOCK_VISIBLE_DEVICES = '0';

  it('uses all GPUs that its file makes visible at once, and equals a serial run', async () => {
    const parallel = await run('a.syncline', 'gpus');
    assert.equal(parallel.summaries('gpus').length, 8, parallel.stderr);
    for (const gpu of [1, 3, 4, 6]) assert.ok(existsSync(path.join(folder, `gpu-${gpu}`)));
    assert.deepEqual(parallel.lines, (await run('a.syncline', 'gpus', '--jobs', '1', '--fresh')).lines);
  });

  it('loses only the point of a killed process, and names the weights of the others', () => {
    const call = `require(process.argv[1]).run('a.syncline', { experiment: 'cpus', jobs: 2, fresh: true }).then(([one]) => console.log(JSON.stringify(one)))`;
    const output = execFileSync(process.execPath, ['-e', call, bundle('library.cjs')], { cwd: folder, env });
    const { rows, failures } = JSON.parse(String(output));
    assert.match(JSON.stringify(failures), /"size":7.*out of memory/);
    const files = new Set<string>(rows.map(({ weightsFile }: { weightsFile: string }) => weightsFile));
    assert.deepEqual(
      [...files].map((file) => existsSync(path.join(folder, file))),
      [true, true],
    );
  });
});
