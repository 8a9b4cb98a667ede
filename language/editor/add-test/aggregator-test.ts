/** The test of an aggregator: a small optimizer passes it lists of vectors, and measures the results. */
import { argumentsOf, COMPARISON_RATE, callOf } from './arguments.ts';
import { addComparison, addLaws, addUnequalProblem, claim, type Draft, type TestTemplate } from './draft.ts';

export const AGGREGATOR_TEST: TestTemplate = {
  properties: [{ name: 'robust', predicate: 'ignores one outlier' }],
  setup: '8 random vectors',
  directUse: (draft) => `train quadratic with sgd(0.1) across workers(8, aggregator: ${writtenCall(draft)})`,
  laws(draft, properties) {
    const equalError = draft.name('equalError');
    const outlierError = draft.name('outlierError');
    const probe = draft.helper(
      'aggregatorProbe',
      (
        name,
      ) => `/** Aggregates eight copies of a vector, and eight noisy copies of which one is a million too high or too low. */
        optimizer ${name}(combine: aggregator) {
          state v = normal()
          let equal = combine([v for k in 0 ..< 8])
          let high = combine([v + normal() + (k == 3) * 1e6 for k in 0 ..< 8])
          let low = combine([v + normal() - (k == 0) * 1e6 for k in 0 ..< 8])
          x = x - 0.1 * gradient
          measure ${equalError} = norm(equal - v)
          measure ${outlierError} = max(norm(high - v), norm(low - v))
        }`,
    );
    addLaws(draft, [
      // An aggregator with a state, such as centered clipping, needs several steps.
      `train quadratic with ${probe}(${writtenCall(draft)}) for 50 steps`,
      claim('If all inputs are equal, it returns that vector.', `${equalError} < 1e-6`),
      properties.includes('robust') && claim('It ignores one outlier.', `${outlierError} < 1000`),
    ]);
  },
  comparison: (draft, reference) =>
    addComparison(draft, {
      written: writtenCall(draft),
      reference,
      train: (axis) =>
        `train ${addUnequalProblem(draft)} with sgd(0.1) across workers(8, aggregator: ${axis}) for 12 steps`,
    }),
};

const writtenCall = ({ method }: Draft): string => callOf(method.name, argumentsOf(method, COMPARISON_RATE));
