import assert from 'node:assert/strict';
import { holdOut } from '../../../../runtime/plugins/datasets/prepared/hold-out.ts';

describe('held-out samples', () => {
  it('have the class proportions of the data, also if the labels alternate', () => {
    const features = Float64Array.from({ length: 40 }, (_, row) => row);
    const labels = features.map((row) => row % 2);
    const { validation } = holdOut({ nSamples: 40, nFeatures: 1, nClasses: 2, features, labels }, 0.25);
    assert.deepEqual([...validation!.labels].sort(), [0, 0, 0, 0, 0, 1, 1, 1, 1, 1]);
  });
});
