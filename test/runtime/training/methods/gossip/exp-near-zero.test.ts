import { strict as assert } from 'node:assert';
import { expNearZero } from '../../../../../runtime/training/methods/gossip/exp-near-zero.ts';

describe('the exponential near zero', () => {
  it('equals that of the engine, inside and outside of its range', () => {
    const numbers = [0, -0, -1e-300, -1e-8, 1, 700, -800, Number.NaN, Number.NEGATIVE_INFINITY];
    for (let x = -0.4; x < 0.1; x += 1e-4) numbers.push(x);
    for (const x of numbers) {
      const [found, expected] = [expNearZero(x), Math.exp(x)];
      // Equal on x64. Engines for other processors can round a product and a sum together.
      assert(
        Object.is(found, expected) || Math.abs(found - expected) <= 2 ** -52,
        `${x}: expected ${expected}, found ${found}`,
      );
    }
  });
});
