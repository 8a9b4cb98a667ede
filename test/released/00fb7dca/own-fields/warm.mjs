/** Writes `x` in place, and also returns its step. The first step of the warm-up is 0. */
import { defineOptimizer, definePlugin, gradientMethod } from 'syncline/plugin';

const warm = defineOptimizer({
  name: 'warm',
  summary: 'A test.',
  doc: 'A test.',
  cites: [],
  params: {},
  examples: ['warm'],
  metrics: [],
  facts: () => ({ effectiveStep: null, accepts: ['minimum'] }),
  bounds: () => ({}),
  requires: () => [],
  build: () =>
    gradientMethod({
      init: () => ({ count: new Float64Array(1) }),
      update({ count }, x, gradient) {
        const lr = 0.1 * Math.min(1, count[0]++ / 2);
        const step = gradient.map((value) => -lr * value);
        for (let i = 0; i < x.length; i++) x[i] += step[i];
        return step;
      },
    }),
});

export default definePlugin({ apiVersion: 1, kinds: [warm] });
