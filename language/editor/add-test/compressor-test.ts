/** The test of a compressor: a small optimizer compresses one vector many times, and measures the errors. */
import { argumentsOf, COMPARISON_RATE, callOf } from './arguments.ts';
import {
  addComparison,
  addLaws,
  addUnequalProblem,
  claim,
  type Draft,
  LAYERED_PROBLEM,
  type TestTemplate,
} from './draft.ts';

export const COMPRESSOR_TEST: TestTemplate = {
  properties: [
    { name: 'unbiased', predicate: 'is unbiased' },
    { name: 'contractive', predicate: 'is contractive' },
  ],
  setup: 'a short random vector',
  directUse: (draft) =>
    `train ${probedProblem(draft)} with sgd(0.1) across workers(4, compressor: ${writtenCall(draft)})`,
  laws(draft, properties) {
    const { name } = draft;
    const unbiased = `${name('bias')} <= ${name('margin')}`;
    const contractive = `${name('squaredError')} < 1`;
    addLaws(draft, [
      probeLine(draft, writtenCall(draft)),
      properties.length === 0 &&
        claim('It is unbiased, or its error is smaller than its input.', `${unbiased} or ${contractive}`),
      properties.includes('unbiased') && claim('It is unbiased: its mean output is its input.', unbiased),
      properties.includes('contractive') &&
        claim('It is contractive: its error is smaller than its input.', contractive),
      claim('It treats positive and negative values alike.', `${name('asymmetry')} <= 2 * ${name('margin')}`),
    ]);
  },
  comparison(draft, reference) {
    const calls = { written: writtenCall(draft), reference };
    if (draft.method.isRandom) {
      const comment = 'Both have the same mean squared error, although they draw different random numbers.';
      const equal = { metric: draft.name('squaredError'), tolerance: '10%', comment };
      addComparison(draft, { ...calls, train: (axis) => probeLine(draft, axis), equal });
      return;
    }
    const problem = addUnequalProblem(draft);
    addComparison(draft, {
      ...calls,
      train: (axis) =>
        `train ${problem} with sgd(0.1) across workers(4, compressor: ${axis}, errorFeedback: true) for 12 steps`,
    });
  },
};

const writtenCall = ({ method }: Draft): string => callOf(method.name, argumentsOf(method, COMPARISON_RATE));

const probedProblem = ({ method }: Draft): string => (method.hasLayers ? LAYERED_PROBLEM : 'quadratic(dimension: 20)');

function probeLine(draft: Draft, compressor: string): string {
  const { name } = draft;
  const probe = draft.helper(
    'compressorProbe',
    (
      own,
    ) => `/** Compresses the same vector in each step. Errors are relative to its norm; the margin is four standard errors. */
      optimizer ${own}(compress: compressor) {
        state v = normal()
        state plus = 0
        state minus = 0
        state squares: real = 0
        let n = step + 1
        let sent = compress(v)
        plus = plus + sent
        minus = minus + compress(-v)
        squares = squares + sum((sent - v) ^ 2) / sum(v ^ 2)
        x = x - 0.1 * gradient
        measure ${name('bias')} = norm(plus / n - v) / norm(v)
        measure ${name('asymmetry')} = norm(plus + minus) / n / norm(v)
        measure ${name('squaredError')} = squares / n
        measure ${name('margin')} = 4 * sqrt(squares) / n + 1e-9
      }`,
  );
  return `train ${probedProblem(draft)} with ${probe}(${compressor}) for 2000 steps`;
}
