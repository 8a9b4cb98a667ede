/** Skipping the passes of a long loop never hides a shape that does not fit. */
import assert from 'node:assert/strict';
import { analyze } from '../../../../language/marks.ts';

const MISFIT = 'x = x + v';

/** The lines of a loop in which `v` begins with the length of `x`, and whether they are valid if `x` has length 2. */
const LOOPS: readonly (readonly [lines: string, isValid: boolean])[] = [
  [MISFIT, true],
  [`if k == 39 { v = zeros(3) }; ${MISFIT}`, false],
  [`${MISFIT}; if k == 39 { v = zeros(3) }`, true],
  [`${MISFIT}; if k == 20 { v = zeros(3) }`, false],
  [`v = zeros(2 + k div 30); ${MISFIT}`, false],
  [`n = n + 1; if n == 30 { v = zeros(3) }; ${MISFIT}`, false],
  [`n = 1 - n; if k + n == 38 { v = zeros(3) }; ${MISFIT}`, true],
  [`n = 1 - n; if k + n == 39 { v = zeros(3) }; ${MISFIT}`, false],
];

describe('the check of shapes in a long loop', () => {
  for (const [lines, isValid] of LOOPS) {
    it(`${isValid ? 'accepts' : 'refuses'} \`${lines}\``, async () => {
      const { issues } = await analyze(`
        optimizer own(size: count) {
          let v = zeros(size)
          let n = 0
          for k in 0 ..< 40 { ${lines.replaceAll('; ', '\n')} }
          x = x - 0.1 * gradient + n
        }
        experiment e { train quadratic([1, 4]) with own(2) for 1 steps }`);
      const errors = issues.filter(({ severity }) => severity === 'error').map(({ code }) => code);
      assert.deepEqual([...new Set(errors)], isValid ? [] : ['method/shape']);
    });
  }
});
