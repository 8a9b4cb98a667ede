/** Directions and bounds of expressions. The loss is x^2 / 2, and each step multiplies x by 1 - lr. */
import assert from 'node:assert/strict';
import { reportOf } from '../report-of.ts';

describe('the direction of an expression', () => {
  for (const [expression, best] of [
    ['2 ^ loss', 'lowest'],
    ['0.5 ^ loss', 'highest'],
    ['1 / sqrt(loss)', 'highest'],
    ['sum([k * loss for k in 1 .. 3])', 'lowest'],
    ['1 / sum([v for v in [loss, gradientNorm]])', 'highest'],
    ['1 / (loss - 0.2)', 'none'],
    ['sum([v for v in [loss, gradientNorm] if v < 0.6])', 'none'],
  ]) {
    it(`\`${expression}\` has the best value \`${best}\``, async () => {
      const { charts } = await reportOf(
        'train quadratic([1]) with sgd(lr) for 1 steps',
        'vary lr = [0.2, 0.5]',
        `chart table(row: lr, value: ${expression})`,
      );
      assert.ok(charts[0].kind === 'heatmap' && charts[0].summary);
      assert.equal(charts[0].summary.best, best);
    });
  }
});

describe('a claim about the steps of a run that misses its target after 16', () => {
  for (const [expression, bound] of [
    ['sqrt(steps)', 4],
    ['max(steps, 20)', 20],
    ['sum([steps, 2 * steps])', 48],
    ['[1, steps][1]', 16],
    ['(if lr < 1 then 2 * steps else 0)', 32],
  ] as const) {
    it(`knows only that \`${expression}\` is at least ${bound}`, async () => {
      const { expectations } = await reportOf(
        'train quadratic([1]) with sgd(lr) until loss <= 0.01 within 16 steps',
        'vary lr = [0.01]',
        `expect ${expression} >= ${bound}`,
        `expect ${expression} >= ${1.1 * bound}`,
        `expect ${expression} <= ${1000 * bound}`,
      );
      assert.deepEqual(
        expectations.map(({ passed }) => passed === true),
        [true, false, false],
      );
    });
  }
});
