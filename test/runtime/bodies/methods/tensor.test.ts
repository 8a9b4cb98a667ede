import assert from 'node:assert/strict';
import { createTensor, reshape } from '../../../../runtime/bodies/methods/tensor.ts';

describe('a variable that changes its shape', () => {
  it('reuses its arrays in a loop over layers', () => {
    const tensor = createTensor();
    const [, second, third] = [0, 1, 2].map(() => [6, 2, 4].map((rows) => reshape(tensor, rows, 1)));
    for (const [layer, array] of third.entries()) assert.equal(array, second[layer]);
  });

  it('keeps no earlier arrays while it grows', () => {
    const tensor = createTensor();
    for (let columns = 1; columns <= 20; columns++) assert.equal(reshape(tensor, 3, columns).length, 3 * columns);
    assert.deepEqual([...(tensor.spare?.values() ?? [])].filter(Boolean), []);
  });
});
