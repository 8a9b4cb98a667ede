import assert from 'node:assert/strict';
import { syncBuiltinESMExports } from 'node:module';
import os from 'node:os';
import { mock } from 'node:test';
import type { TorchCalls, TorchModel } from '../../../runtime/api/torch.ts';
import { placementOf } from '../../../runtime/host/torch/placement.ts';
import { analyze } from '../../language/marks.ts';

const MODEL = { parameterBytes: 12, activationBytes: 4 } as TorchModel;

async function place(device: string, jobs?: number, devices?: TorchCalls['resources'][1]['devices'], env = {}) {
  const { planned } = await analyze(
    `experiment e { train fromTorch("./model.py", device: "${device}") with sgd(lr) for 2 steps\nvary lr = 0.1 .. 0.8 in 8 }`,
  );
  const resources = async () => ({ threads: 4, residentBytes: 3e8, devices });
  return placementOf(planned!.plan.experiments[0], MODEL, jobs, resources, env);
}

describe('the Python processes of a sweep', () => {
  const { platform } = process;
  const usePlatform = (value: string) => Object.defineProperty(process, 'platform', { value });
  beforeEach(() => {
    // What libuv reports for a Mac with 16 GB, because it counts only free pages (its issue 3897).
    mock.method(os, 'freemem', () => 88e6);
    mock.method(os, 'totalmem', () => 16e9);
    mock.method(process, 'constrainedMemory', () => 0);
    syncBuiltinESMExports();
  });
  afterEach(() => {
    usePlatform(platform);
    mock.restoreAll();
    syncBuiltinESMExports();
  });

  it('obey `--jobs`, with a warning if the memory looks short', async () => {
    usePlatform('linux');
    const { environments, warning } = await place('cpu', 2);
    assert.equal(environments.length, 2);
    assert.match(String(warning), /only 1 of 2 Python processes/);
  });

  it('fit into the memory if the user has not chosen their number', async () => {
    usePlatform('linux');
    const task = { SLURM_ARRAY_TASK_ID: '0', SLURM_JOB_NAME: 'syncline-sweep' };
    const gpus = { variable: 'CUDA_VISIBLE_DEVICES', names: ['0', '1'] };
    for (const { environments, warning } of [
      await place('cpu', 2, undefined, task),
      await place('cuda', undefined, gpus),
    ]) {
      assert.equal(environments.length, 1);
      assert.match(String(warning), /starting 1/);
    }
  });

  it('do not take the free pages of macOS for its available memory', async () => {
    usePlatform('darwin');
    assert.deepEqual(await place('cpu', 2), { environments: [{}, {}], threads: 2 });
  });

  it('get one GPU each through the variable that Python names', async () => {
    const { environments } = await place('cuda', 8, { variable: 'HIP_VISIBLE_DEVICES', names: ['4', '5', '6'] });
    assert.deepEqual(
      environments.map((env) => env.HIP_VISIBLE_DEVICES),
      [undefined, '5', '6'],
    );
  });
});
