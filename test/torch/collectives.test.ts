/** PyTorch runs the exports of written collectives, and gets the right tensors. */

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { declared } from '../runtime/bodies/topology-aware.ts';
import { exported, writtenSpec } from '../runtime/bodies/written-collectives.ts';
import { specOf } from '../runtime/operations/collective/timed-text.ts';
import { warmPythonWithOptimizers } from './warm-python.ts';

describe('the export of a written collective', () => {
  it('leaves the tensors that define its collective', async () => {
    const lines = [
      'allgather 1 MB on h100(2, gpus: 2) using sparbit',
      'reducescatter 1 MB on h100(2, gpus: 2) using aroundRing',
      'broadcast 1 MB on hypercube(2, bandwidth: 1 GB/s) using disjointTrees',
      'alltoall 1 MB on h100(2, gpus: 2) using byBits',
      'alltoall 1 MB on h100(2, gpus: 2) using twoLevel',
    ];
    const programs: string[] = [];
    for (const line of lines) programs.push(exported(await writtenSpec(line), 'pytorch'));
    const composed = await specOf('allreduce 1 MB on h100(2, gpus: 2) using twoLevels(2)', declared('twoLevels'));
    programs.push(exported(composed, 'pytorch'));
    const output = execFileSync(await warmPythonWithOptimizers(), ['test/torch/run_collectives.py'], {
      input: JSON.stringify(programs),
      encoding: 'utf8',
    });
    assert.deepEqual(output.trim().split('\n'), [
      'sparbit',
      'aroundRing',
      'disjointTrees',
      'byBits',
      'twoLevel',
      'twoLevels(2)',
    ]);
  });
});
