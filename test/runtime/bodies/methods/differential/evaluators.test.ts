/** Optimizers and problems have separate evaluators. test/torch/differential.test.ts compares both with PyTorch. */
import assert from 'node:assert/strict';
import { SEED, seededStream } from '../../../../seeded.ts';
import { cases } from '../../../../size.ts';
import { agree, asOptimizer, asProblem, optimizerValues, problemValues, specsOf } from './evaluators.ts';
import { randomBody } from './random-bodies.ts';

describe('the evaluators of bodies', () => {
  it(`agree on random bodies (seed ${SEED})`, async () => {
    const random = seededStream('evaluators');
    for (let index = 0; index < cases(50); index++) {
      const body = randomBody(random);
      const [optimizer, problem] = await specsOf([asOptimizer(body, index), asProblem(body, index)]);
      const losses = problemValues(problem, body.inputs).map((elements) => elements.map(({ value }) => value));
      for (const [step, rows] of optimizerValues(optimizer, body.inputs).entries()) {
        const isSame = rows.every((row) => row.every((value, i) => agree(value, losses[step][i], 1e-14)));
        assert.ok(isSame, `${body.text}\nstep ${step}, p = ${body.inputs[step]}: ${rows[0]} against ${losses[step]}`);
      }
    }
  });

  for (const [text, at, expected] of [
    ['let out = sum([p ^ k for k in 0 .. 2])', 0, 1],
    ['let out = 0 * p + sum(vector([0, 1, 2]) ^ p[0])', 1, 2 * Math.LN2],
    ['let unused = min(p / p)\nlet out = p', 0, 1],
    ['let out = sqrt(max(p, 0))', -1, 0],
    ['let positive = max(p, 0)\nlet out = positive ^ 0.5', -1, 0],
  ] as const) {
    it(`differentiate ${text} at ${at}`, async () => {
      const inputs = [[at, 1, 1, 1]];
      const [spec] = await specsOf([asProblem({ text, torch: '', inputs }, 0)]);
      assert.deepEqual(problemValues(spec, inputs)[0][0].gradient, [expected, 0, 0, 0]);
    });
  }
});
