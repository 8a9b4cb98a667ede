/**
 * Gradient steps that are scaled by the norms of each neuron's weights, so that only the function of the neuron
 * matters.
 */
import { defineOptimizer } from '../../api/method.ts';
import { LR_PARAM, SCHEDULE_PARAM, scheduled, startGradientMethod } from '../../training/index.ts';

export const normDependent = defineOptimizer({
  name: 'normDependent',
  summary: 'Gradient steps for a network with one hidden layer, scaled by the norms of each neuron.',
  doc: `For neurons \`a psi(w . x)\` with outer weight a and inner weights w:

- \`a = a - lr |a| / |w| dF/da\`,
- \`w = w - lr |w| / |a| dF/dw\`.

**Why** ReLU neurons do not change when w is multiplied and a divided by the same number. With these step sizes, the run does not
change either: the loss of every step is the same from \`(a / c, c w)\` as from \`(a, w)\`. For small steps the mass \`r = |a| |w|\` and the
direction of a neuron follow \`dr/dt = -2 r V\` and \`dtheta/dt = -grad V\` for any such factor.

**Signs** of outer weights never change as long as \`lr |V| < 1\` with \`V = dF/da / |w|\`: the network must be initialized with both signs. A
neuron with \`a = 0\` or \`w = 0\` has no mass and stays as it is.

**An intercept** belongs to no neuron, and takes plain gradient steps. The written form leaves it at its start.

**Source** This step size and the requirement of invariance are ours. The abstract of Akiyama and Suzuki names a norm-dependent step size, without a
formula. The paper's text was not available, and its rule may differ. Where \`|a| = |w|\`, ours is plain gradient descent.

**Validated** invariance to 1e-12 over 50 steps where gradient descent differs by several percent; outer weights keep their signs; on \`teacherStudent\`,
a wide student finds the teacher.`,
  written: `/** Step sizes that depend on the norms of each neuron, and are invariant under its rescaling. */
optimizer neuronSteps(lr: positive) {
  for each neuron {
    let a = norm(outgoing * x)
    let w = norm(incoming * x)
    if a > 0 and w > 0 { x = x - lr * (a / w * outgoing + w / a * incoming) * gradient }
  }
}`,
  cites: [
    {
      authors: 'S. Akiyama, T. Suzuki',
      title: 'On Learnability via Gradient Method for Two-Layer ReLU Neural Networks in Teacher-Student Setting',
      venue: 'ICML',
      year: 2021,
    },
  ],
  params: { lr: LR_PARAM, schedule: SCHEDULE_PARAM },
  examples: ['normDependent(lr: 0.05)', 'normDependent(lr: 0.01, schedule: cosine(steps: 1000))'],
  metrics: [
    {
      name: 'signChanges',
      unit: '',
      fold: 'last',
      doc: 'Number of outer weights whose sign differs from the start.',
    },
  ],
  facts: () => ({ effectiveStep: null, needs: ['neurons'], accepts: ['minimum'] }),
  bounds: () => ({}),
  build: ({ lr, schedule }) => ({
    start(setting) {
      const { count, nInputs, inner, outer, intercept } = setting.problem.neurons!;
      const rateAt = scheduled(lr, schedule);
      const optimizerRun = startGradientMethod(
        {
          init: () => ({}),
          update(_state, x, g, step) {
            const rate = rateAt(step);
            if (intercept !== undefined) x[intercept] -= rate * g[intercept];
            for (let j = 0; j < count; j++) {
              const from = inner + j * nInputs;
              let squared = 0;
              for (let i = from; i < from + nInputs; i++) squared += x[i] * x[i];
              const a = x[outer + j];
              if (a === 0 || squared === 0) continue;
              const ratio = Math.abs(a) / Math.sqrt(squared);
              x[outer + j] = a - rate * ratio * g[outer + j];
              for (let i = from; i < from + nInputs; i++) x[i] -= (rate / ratio) * g[i];
            }
          },
        },
        setting,
      );
      const signs = Float64Array.from({ length: count }, (_, j) => Math.sign(optimizerRun.x[outer + j]));
      return {
        ...optimizerRun,
        state: { ...optimizerRun.state, signs },
        measure() {
          let signChanges = 0;
          for (let j = 0; j < count; j++) if (Math.sign(optimizerRun.x[outer + j]) !== signs[j]) signChanges++;
          return { signChanges };
        },
      };
    },
  }),
});
