/** What `submit` runs again, with a mock of Slurm that runs each script at once. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { chmodSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { trustedFolder } from './run-model.ts';

const SLURM = {
  sbatch: '#!/bin/sh\nfor script; do :; done\nSLURM_ARRAY_TASK_ID=0 sh "$script" >> tasks.log 2>&1\necho $$',
  squeue: '#!/bin/sh',
  scontrol: '#!/bin/sh\necho MaxArraySize = 100',
};
const MODEL = `import os, torch
def model(point=0):
    layer = torch.nn.Linear(1, 1, bias=False)
    torch.nn.init.zeros_(layer.weight)
    layer.point = point
    return layer
def data():
    return torch.ones(4, 1), torch.full((4, 1), float(open("offset.txt").read()))
def loss(model, batch):
    if torch.is_grad_enabled():
        if model.point == int(os.environ["FAILING"]): raise ValueError("failed")
        print(f"training {model.point};")
    return (model(batch[0]) + batch[1]).mean()
`;
const TEXT = 'experiment e { train fromTorch("./model.py", point: p) with sgd(1) for 1 steps\n vary p = [1, 2] }';

describe('a repeated submission of a PyTorch sweep', () => {
  const { folder, env, write, start } = trustedFolder({ ...SLURM, 'model.py': MODEL, 'a.syncline': TEXT });
  const read = (name: string): string => readFileSync(path.join(folder, name), 'utf8');

  async function submit(offset: number, failing: number) {
    write('offset.txt', String(offset));
    write('tasks.log', '');
    env.FAILING = String(failing);
    await once(start('submit', 'a.syncline', '--slurm', '--tasks', '1', '--out', 'out'), 'close');
    const summaries = read('out/e.jsonl').match(/^{"type":"summary".*/gm) ?? [];
    return {
      losses: summaries.map((line) => JSON.parse(line).metrics.loss),
      trained: [1, 2].filter((point) => read('tasks.log').includes(`training ${point};`)),
    };
  }

  it('retries only failed points, and all points after the data have changed', async () => {
    for (const name of Object.keys(SLURM)) chmodSync(path.join(folder, name), 0o755);
    env.PATH = folder + path.delimiter + env.PATH;
    assert.deepEqual(await submit(5, 2), { losses: [4], trained: [1] });
    assert.deepEqual(await submit(5, -1), { losses: [4, 4], trained: [2] });
    assert.deepEqual(await submit(8, -1), { losses: [7, 7], trained: [1, 2] });
    assert.equal(readdirSync(path.join(folder, 'out')).filter((name) => name.startsWith('shards-of-job')).length, 1);
  });

  it('by hand gets a warning if the data have changed between two shards', async () => {
    env.FAILING = '-1';
    for (const index of [0, 1]) {
      write('offset.txt', String(5 + index));
      await once(start('run', 'a.syncline', '--shard', `${index}/2`, '--out', 'parts'), 'close');
    }
    await once(start('merge', 'parts'), 'close');
    assert.match(read('parts/e.json'), /different versions of `offset\.txt`,/);
  });
});
