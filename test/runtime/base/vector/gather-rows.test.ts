/** The rows that a batch gets from its data set. */
import assert from 'node:assert/strict';
import { createGatherRows, createStream, createWorkspace } from '../../../../runtime/base/index.ts';
import { memoryOfKernels } from '../../../../runtime/base/vector/load-kernels.ts';

describe('gathered rows', () => {
  it('are right for consecutive and scattered rows of narrow and wide tables', () => {
    for (const n of [30, 70]) {
      const numbers = new Float64Array(4800 * n).map((_, i) => i);
      const gather = createGatherRows(numbers, n);
      const { to } = createWorkspace({ to: 1000 * n })();
      for (const stride of [1, 2, 3, 7, 11, 13, 17, 1, 19]) {
        const rows = new Int32Array(1000).map((_, k) => (5 + k * stride) % 4800);
        gather(rows, 0, rows.length, { of: to, row: n });
        assert(to.every((value, i) => value === rows[Math.floor(i / n)] * n + (i % n)));
      }
    }
  });

  it('are those of their data set when small and large ones take turns, and after the memory has grown', () => {
    const random = createStream(1, 0, 'rows');
    const workspace = createWorkspace({ to: 2 + 8 * 12 });
    const sets = [
      [20, 5],
      [30, 10],
      [20_000, 7],
    ].map(([nRows, n]) => {
      const numbers = Float64Array.from({ length: nRows * n }, () => random.uniform());
      return { nRows, n, numbers, gather: createGatherRows(numbers, n) };
    });
    for (const [turn, index] of [0, 1, 2, 1, 0, 0].entries()) {
      const { nRows, n, numbers, gather } = sets[index];
      if (turn === 5) memoryOfKernels().reserve(memoryOfKernels().buffer.byteLength + 1);
      for (let call = 0; call < 12; call++) {
        const { to } = workspace();
        const rows = Int32Array.from({ length: 9 }, () => random.integer(nRows));
        const expected = to.fill(-1).slice();
        for (const [k, row] of rows.subarray(1).entries()) {
          expected.set(numbers.subarray(row * n, (row + 1) * n), 2 + 12 * k);
        }
        gather(rows, 1, 8, { of: to, from: 2, row: 12 });
        assert.deepEqual(to, expected);
      }
    }
  });
});
