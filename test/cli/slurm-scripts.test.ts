import assert from 'node:assert/strict';
import { arrayScript, mergeScript } from '../../cli/slurm/scripts.ts';
import { warningSeconds } from '../../cli/slurm/time-limit.ts';
import { devicesOf } from '../../runtime/host/torch/placement.ts';
import { analyze } from '../language/marks.ts';

describe('the resources of a Slurm job', () => {
  const job = { name: 'a', folder: '/logs', cwd: '/', cpus: 2, gpus: 2 };
  const tasks = { tasks: [0], count: 1, command: ['run'] };

  it('include GPUs for the tasks, and not for the merge', () => {
    assert.match(arrayScript(job, tasks), /^#SBATCH --gres=gpu:2$/m);
    const own = { ...job, sbatch: ['--gres=gpu:a100:1', '--qos=long', '--mem-per-gpu=8G'] };
    assert.deepEqual(arrayScript(own, tasks).match(/--gres.*/g), ['--gres=gpu:a100:1']);
    assert.match(mergeScript(own, ['merge']), /--qos=long/);
    assert.doesNotMatch(mergeScript(own, ['merge']), /gpu/);
  });

  it('keep for the merge what a site may require of every job', () => {
    const kept = ['--constraint=cpu', '-C cpu', '--gres=scratch:1', '--clusters=second'];
    const script = mergeScript({ ...job, sbatch: [...kept, '--gres=shard:1', '--gpus=1', '--exclusive'] }, ['merge']);
    assert.deepEqual(script.match(/(?<=^#SBATCH ).*/gm)?.slice(5), kept);
  });

  it('follow the devices of the models, also from an axis', async () => {
    const devices = async (device: string, line = ''): Promise<readonly string[]> => {
      const { planned } = await analyze(
        `experiment e {\n train fromTorch("./model.py"${device}) with sgd(0.1) for 2 steps\n${line}\n}`,
      );
      return devicesOf(planned!.plan.experiments[0]);
    };
    assert.deepEqual(await devices(''), ['cpu']);
    assert.deepEqual(await devices(', device: "cuda:1"'), ['cuda:1']);
    assert.deepEqual(await devices(', device: d', 'vary d = ["cpu", "cuda"]'), ['cpu', 'cuda']);
  });

  it('keep an option on its line', () =>
    assert.throws(() => arrayScript({ ...job, sbatch: ['--comment=a\nb'] }, tasks), /line breaks/));

  it('leave a tenth of the time for checkpoints, and at most two minutes', () => {
    const limits = ['5', '5:30', '0:10:00', '0-0:10', '2:00:00', '1-0', 'UNLIMITED', undefined];
    assert.deepEqual(limits.map(warningSeconds), [30, 33, 60, 60, 120, 120, 120, 120]);
  });
});
