/** `defineFunction`, and the fields `written`, `unused` and `flops`. */
import {
  defineAggregator,
  defineFunction,
  defineOptimizer,
  definePlugin,
  gradientMethod,
  positive,
  unusedIf,
} from 'syncline/plugin';

const described = (name) => ({
  name,
  summary: 'A small test.',
  doc: 'A small test.',
  cites: [],
  params: {},
  examples: [name],
  requires: () => [],
});

const ends = defineFunction({
  name: 'ends',
  doc: 'The smallest and the largest value, times a factor.',
  params: [
    { name: 'values', takes: 'numbers', doc: 'Some numbers.' },
    { name: 'factor', takes: 'real', default: 1, doc: 'The factor.' },
  ],
  gives: ['real', 'real'],
  apply: (values, factor) => [factor * Math.min(...values), factor * Math.max(...values)],
});

const damped = defineOptimizer({
  ...described('damped'),
  params: { lr: positive('The step size.', { default: 1 }), spare: positive('Has no effect.', { default: 1 }) },
  metrics: [],
  written: 'optimizer damped(lr: positive, spare: positive) { x = x - 0.375 * lr * gradient }',
  unused: () => unusedIf(true, ['spare'], 'ownReason', 'remove it'),
  facts: () => ({ effectiveStep: null, accepts: ['minimum'] }),
  bounds: () => ({}),
  build: ({ lr }) =>
    gradientMethod({
      init: () => ({}),
      update(_state, x, gradient) {
        x[0] -= 0.375 * lr * gradient[0];
      },
    }),
});

const firstRow = defineAggregator({
  ...described('firstRow'),
  breakdown: () => 0,
  build: () => ({ state: {}, flops: () => 7, combine: (rows, out) => out.set(rows.subarray(0, out.length)) }),
});

export default definePlugin({ apiVersion: 1, kinds: [damped, firstRow], functions: [ends] });
