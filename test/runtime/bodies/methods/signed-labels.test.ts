/** Losses for the labels -1 and +1 on the classes 0 and 1. */
import assert from 'node:assert/strict';
import { issuesOfTraining } from './run-file.ts';

describe('a loss on two classes', () => {
  const isWrong = {
    'log(1 + exp(-y * z))': true,
    'max(0, 1 - z * y)': true,
    'max(0, 1 - z * (2 * y - 1))': false,
    'log(1 + exp(z)) - y * z': false,
  };
  for (const [loss, expected] of Object.entries(isWrong)) {
    it(`${expected ? 'gets a' : 'gets no'} warning for ${loss}`, async () => {
      const problem = `problem p(data: dataset) {
        state w = zeros(featureCount(data))
        let y = labels(data, batch: 0)
        let z = features(data, batch: 0) @ w
        loss = mean(${loss}) + dot(w, w)
      }`;
      const issues = await issuesOfTraining(problem, 'train p(blobs) with sgd(0.1) for 1 steps');
      assert.deepEqual(
        issues.map((issue) => issue.split(':')[0]),
        expected ? ['problem/signed-labels'] : [],
      );
    });
  }
});
