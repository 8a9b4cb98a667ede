import assert from 'node:assert/strict';
import { analyze } from '../marks.ts';

describe('the cached checks of a training', () => {
  it('tell equal `train` lines with and without `overlap` apart', async () => {
    const train =
      'train quadratic([1, 7]) with sgd(0.1) across workers(2, computeTime: 1 ms) on ring(2, bandwidth: 1 GB/s) using ring for 3 steps';
    for (const line of ['', 'overlap layer', '']) {
      const { issues } = await analyze(`experiment e {\n${train}\n${line}\n}`);
      assert.deepEqual(
        issues.filter(({ severity }) => severity === 'error').map(({ code }) => code),
        line ? ['overlap/no-workload'] : [],
      );
    }
  });
});
