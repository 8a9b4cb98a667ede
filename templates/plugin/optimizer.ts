/** The optimizer `myKind`, a plugin for Syncline. */
import { defineOptimizer, definePlugin, gradientMethod, LR_PARAM, SCHEDULE_PARAM, scheduled } from 'syncline/plugin';

export const myKind = defineOptimizer({
  name: 'myKind',
  // TODO: a summary in one line, and a detailed description.
  summary: 'Stochastic gradient descent.',
  doc: `\`x = x - lr g\` with the gradient g of a new sample. **Stable** for \`lr < 2 / L\` where L is the largest curvature.

**Validated** TODO: compare some steps with published values.`,
  cites: [
    // TODO: the publication that describes it.
    { authors: 'A. Author', title: 'A title', venue: 'A venue', year: 2024 },
  ],
  params: { lr: LR_PARAM, schedule: SCHEDULE_PARAM },
  examples: ['myKind(lr: 0.1)'],
  // TODO: the same rule in the language, for the exports to PyTorch and LaTeX. Change it with `update`, or remove it.
  written: `optimizer myKind(lr: positive, lrSchedule: schedule = constantRate) {
  x = x - lr * lrSchedule(step) * gradient
}`,
  // Length of a step for a constant gradient of length 1; null if steps do not grow with the gradient.
  facts: ({ lr }) => ({ effectiveStep: lr }),
  bounds: () => ({}),
  requires: (_problem, _values, _surroundings) => [],
  build: ({ lr, schedule }) => {
    const rateAt = scheduled(lr, schedule);
    return gradientMethod({
      // Named vectors that are stored between steps.
      init: () => ({}),
      // TODO: perform one step, which changes `x`.
      update(_state, x, gradient, step) {
        const rate = rateAt(step);
        for (let i = 0; i < x.length; i++) x[i] -= rate * gradient[i];
      },
    });
  },
});

export default definePlugin({ apiVersion: 1, kinds: [myKind] });
