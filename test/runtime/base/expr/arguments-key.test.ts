/** A cached call never returns the result for other arguments. */
import assert from 'node:assert/strict';
import { argumentsKey } from '../../../../runtime/base/expr/arguments-key.ts';
import { observe } from '../../../equivalence/observe.ts';

describe('the key of a cached call', () => {
  it('distinguishes values that JSON confuses', () => {
    const values = [0, -0, '0', ['0'], [0], null, undefined, Number.NaN, Infinity, -Infinity];
    assert.equal(new Set(values.map((value) => argumentsKey([value]))).size, values.length);
  });

  it('keeps the sign of a zero in the calls of reports and of runs', async () => {
    const main = `fn side(a: real) {
      require a == 0
      return sign(1 / a)
    }
    fn sideOn(a: real, g: topology) = sign(length(ranks(g)) / a)
    experiment e {
      train quadratic([1]) with sgd(0.1) for n steps
      vary n = [1, 3]
      let zero = 0 * (steps - 2)
      let inReport = side(zero)
      let inRun = sideOn(zero, ring(3, bandwidth: 1 GB/s))
    }`;
    const { report } = await observe({ main });
    assert.deepEqual(
      report?.rows.flatMap(({ inReport, inRun }) => [inReport, inRun]),
      [-1, -1, 1, 1],
    );
  });
});
