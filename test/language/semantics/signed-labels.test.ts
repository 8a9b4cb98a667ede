import { expectIssues } from '../marks.ts';

describe('a loss for the labels -1 and +1', () => {
  it('is marked where it gets the classes 0 and 1', () =>
    expectIssues(`
      problem hinge(data: dataset) {
        state w = zeros(featureCount(data))
        loss = mean(max(0, 1 - labels(data, batch: 1) * (features(data, batch: 1) @ w)))
      }
      experiment e { train hinge(blobs) with sgd(0.1) for 1 steps }
                           ^^^^^ warning problem/signed-labels
    `));
});
