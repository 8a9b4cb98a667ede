/** A search and its runs can share a thread, and so the memory of the kernels. */
import assert from 'node:assert/strict';
import { createGatherRows } from '../../../runtime/base/vector/gather-rows.ts';
import { memoryOfKernels } from '../../../runtime/base/vector/load-kernels.ts';
import { TABLE_NUMBERS } from '../../../runtime/base/vector/reserved.ts';
import { createWorkspace } from '../../../runtime/base/vector/workspace.ts';

describe('the samples that the kernels keep', () => {
  it('survive a workspace that is given the shared memory, as the Gaussian process of a search is', () => {
    const gather = createGatherRows(Float64Array.of(1, 2, 3, 4, 5, 6), 2);
    const workspace = createWorkspace({ batch: 4 });
    const rows = Int32Array.of(2, 0);
    const gathered = (): readonly number[] => {
      gather(rows, 0, 2, { of: workspace().batch, row: 2 });
      return [...workspace().batch];
    };
    // They are kept once they have been asked for more often than any others.
    for (let i = 0; i < TABLE_NUMBERS / 4 + 2; i++) gather(rows, 0, 2, { of: workspace().batch, row: 2 });
    const shared = memoryOfKernels();
    createWorkspace({ other: 6 }, Float64Array, () => shared)().other.fill(0);
    assert.deepEqual(gathered(), [5, 6, 1, 2]);
  });
});
