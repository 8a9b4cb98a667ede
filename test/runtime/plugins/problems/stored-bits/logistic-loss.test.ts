/** `logisticRegression` computes whole blocks of losses with a kernel, and the rest one by one. */
import assert from 'node:assert/strict';
import { logisticLoss } from '../../../../../runtime/training/index.ts';
import { buildOnTable, measureAt, randomTable } from '../../../../bench/table-problems.ts';

describe('the loss of a logistic regression', () => {
  for (const nSamples of [511, 512, 513, 1100]) {
    it(`has the bits of a plain loop over ${nSamples} samples`, () => {
      const table = randomTable(nSamples, 1, 2);
      const { problem } = buildOnTable('logisticRegression', table, table, { batch: 0, regularization: 0 });
      for (const weight of [0, 0.7, -900]) {
        const margins = table.labels.map((label, i) => (2 * label - 1) * weight * table.features[i]);
        const expected = margins.reduce((sum, margin) => sum + logisticLoss(margin) / nSamples, 0);
        const { loss } = measureAt(problem, Float64Array.of(weight, 0)) as { loss: number };
        assert.equal(loss, expected);
      }
    });
  }
});
