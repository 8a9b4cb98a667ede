import assert from 'node:assert/strict';
import { distances, median, runsToBest } from './compare-searches.ts';
import { TEST_FUNCTIONS } from './test-functions.ts';

const seeds = (n: number): readonly number[] => Array.from({ length: n }, (_, seed) => seed);

describe('a search compared with others', () => {
  it('is within 5 % of the best of 128 settings of a training after 12 runs', () =>
    assert.ok(median(seeds(15).map(runsToBest)) <= 12));

  it('is closer to the minimum of standard functions than Optuna after 30 runs, on the whole', () => {
    const ratios = TEST_FUNCTIONS.map((one) => {
      const found = median(seeds(3).map((seed) => distances(one, seed, 30)[29]));
      return Math.log(found / one.optuna[0]);
    });
    const mean = ratios.reduce((sum, ratio) => sum + ratio, 0) / ratios.length;
    assert.ok(mean < Math.log(0.7), `geometric mean of the ratios: ${Math.exp(mean)}`);
  });
});
