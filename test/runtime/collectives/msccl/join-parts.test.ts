import assert from 'node:assert/strict';
import { type ImportedTransfer, joinParts } from '../../../../runtime/collectives/msccl/join-parts.ts';

/** One transfer from rank 0 to rank 1 in each step, split into single chunks. */
const split = (...transfers: readonly (readonly number[])[]): ImportedTransfer[][] =>
  transfers.map((chunks, step) =>
    chunks.map((chunk) => ({ order: { step, index: 0 }, copies: true, chunk, src: 0, dst: 1, count: 1 })),
  );

describe('the parts of split MSCCL transfers', () => {
  it('are joined, with new numbers for their chunks', () => {
    const joined = joinParts(split([3, 0], [1, 2], [0]), 4);
    assert.deepEqual(
      joined.map((step) => step.map(({ chunk, count }) => [chunk, count])),
      [[[2, 2]], [[0, 2]], [[3, 1]]],
    );
  });

  for (const [name, second] of Object.entries({ 'two successors': [0, 2], 'a cycle': [1, 0] })) {
    it(`stay apart if a chunk would need ${name}`, () => {
      const steps = split([0, 1], second);
      assert.deepEqual(joinParts(steps, 3), steps);
    });
  }
});
