/** Kinds that omit `cites`, `params`, `metrics` and `requires`, and that use the new optional fields. */
import {
  defineOptimizer,
  definePlugin,
  defineProblem,
  gradientMethod,
  LR_PARAM,
  SCHEDULE_PARAM,
  scheduled,
} from 'syncline/plugin';

const texts = { summary: 'A test.', doc: 'A test.' };

const paced = defineOptimizer({
  ...texts,
  name: 'paced',
  params: { lr: LR_PARAM, schedule: SCHEDULE_PARAM },
  examples: ['paced(0.1)'],
  facts: () => ({ effectiveStep: null }),
  bounds: () => ({}),
  build({ lr, schedule }) {
    const rateAt = scheduled(lr, schedule);
    return gradientMethod({
      init: () => ({}),
      update(_, x, gradient, step) {
        for (let i = 0; i < x.length; i++) x[i] -= rateAt(step) * gradient[i];
      },
    });
  },
});

const bowl = defineProblem({
  ...texts,
  name: 'bowl',
  examples: ['bowl'],
  metrics: [{ name: 'loss', unit: '', fold: 'last', doc: 'A test.' }],
  facts: () => ({ dimension: 1, role: 'minimum', hasGaussNewtonTrace: true }),
  build: () => ({
    dimension: 1,
    start: (x) => void x.fill(1),
    gradient: (x, out) => void out.fill(x[0]),
    measure: (x) => ({ loss: x[0] ** 2 / 2 }),
    gaussNewtonTrace: (x) => 4 * x[0],
  }),
});

export default definePlugin({ apiVersion: 1, kinds: [paced, bowl] });
