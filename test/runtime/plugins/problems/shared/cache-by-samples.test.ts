/** Results are shared by datasets with equal values, and by no others. */
import assert from 'node:assert/strict';
import { cacheBySamples } from '../../../../../runtime/plugins/problems/shared/cache-by-samples.ts';

describe('cacheBySamples', () => {
  it('computes again only if a feature or a label differs, also in a reused array', () => {
    let nCalls = 0;
    const cached = cacheBySamples(() => ++nCalls);
    const features = new Float64Array(2);
    const callWith = (feature: number, label: number): number =>
      cached({
        nSamples: 1,
        nFeatures: 2,
        nClasses: null,
        features: features.fill(feature, 1),
        labels: Float64Array.of(label),
      });
    assert.deepEqual([callWith(1, 1), callWith(1, 1), callWith(2, 1), callWith(1, 2), callWith(1, 1)], [1, 1, 2, 3, 1]);
  });
});
