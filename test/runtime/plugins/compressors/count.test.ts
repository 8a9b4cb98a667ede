/** The sparsifiers take a number of coordinates in place of a share. */
import assert from 'node:assert/strict';
import { assertSameRun, issuesOfTraining, trainEach } from '../../bodies/methods/run-file.ts';

const line = (compressor: string, gradient = '0 B', method = 'sgd(0.05)'): string =>
  `train quadratic([1, 2, 3, 4, 5, 6, 7, 8]) with ${method} across workers(2, gradient: ${gradient}, compressor: ${compressor}, errorFeedback: true) on ring(2, bandwidth: 1 GB/s) using ring for 8 steps`;

describe('`count` of a sparsifier', () => {
  for (const gradient of ['0 B', '100 MB']) {
    it(`equals the share with as many coordinates, for a stated gradient of ${gradient}`, async () => {
      const rules = [
        ['topK(count: 2)', 'topK(25%)'],
        ['topK(count: 99)', 'topK(100%)'],
        ['randomK(count: 2, scale: unbiased)', 'randomK(25%, unbiased)'],
        ['topK(count: 1, chunk: 4)', 'topK(25%, 4)'],
      ].flat();
      const runs = await trainEach('', line('rule', gradient), rules);
      for (let k = 0; k < rules.length; k += 2) assertSameRun(runs[k], runs[k + 1], rules[k]);
    });

    it(`applies to each fragment, for a stated gradient of ${gradient}`, async () => {
      const streaming = line('rule', gradient, 'diloco(sgd(0.05), sgd(1), period: 2, fragments: 2)');
      const [counted, shared] = await trainEach('', streaming, ['randomK(count: 1)', 'randomK(25%)']);
      assertSameRun(counted, shared);
    });
  }

  for (const [compressor, expected] of [
    ['topK(1)', /value.share-of-one.*topK\(count: 1\)/s],
    ['randomK(k)', /value.share-of-one.*randomK\(count: k\)/s],
    ['topK(10)', /value.range.*topK\(count: 10\)/s],
    ['topK', /argument.missing.*`share` or `count`/],
    ['topK(1%, count: 1)', /either `share` or `count`/],
  ] as const) {
    it(`is explained for ${compressor}`, async () => {
      assert.match((await issuesOfTraining('let k = 1', line(compressor))).join(), expected);
    });
  }
});
