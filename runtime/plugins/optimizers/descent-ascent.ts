/** Simultaneous gradient descent-ascent, the baseline for games. */
import { defineOptimizer } from '../../api/method.ts';
import type { Mode } from '../../api/problem.ts';
import { gradientMethod, LR_PARAM, SCHEDULE_PARAM, STEP_BOUND_METRIC, scheduled } from '../../training/index.ts';
import { CONTRACTION_METRIC, checkGameStep, contraction, gameStepBound, sizeOfMode } from './shared/game-steps.ts';

/** |1 - lr m| */
const factor = (lr: number, { real, imaginary }: Mode) => Math.hypot(1 - lr * real, lr * imaginary);

const bound = (mode: Mode) => (mode.real <= 0 ? 0 : (2 * mode.real) / sizeOfMode(mode) ** 2);

export const descentAscent = defineOptimizer({
  name: 'descentAscent',
  summary: 'Both players of a game take simultaneous gradient steps.',
  doc: `\`z = z - lr g\` with the field \`g = (grad_x f, -grad_y f)\` at \`z = (x, y)\`: SGD, on a game.

**Stable** for \`lr < 2 re(m) / |m|^2\` for every eigenvalue m of the field. The eigenvalues of bilinear games are imaginary, so the distance to the
equilibrium grows by \`sqrt(1 + lr^2 c^2)\` per step for every step size. The editor warns about this.

**Cost** one gradient per step.

**Validated** growth on f = x y equals \`(1 + lr^2)^(k/2)\` within 1e-12; on convex-concave games, runs converge below the limit and
diverge above.`,
  cites: [
    {
      authors: 'K. J. Arrow, L. Hurwicz, H. Uzawa',
      title: 'Studies in Linear and Non-Linear Programming',
      venue: 'Stanford University Press',
      year: 1958,
    },
  ],
  params: { lr: LR_PARAM, schedule: SCHEDULE_PARAM },
  knownAs: ['GDA'],
  examples: ['descentAscent(lr: 0.1)'],
  written: `/** Gradient descent-ascent. \`gradient\` has the opposite sign for the weights of the maximizing player. */
optimizer writtenDescentAscent(lr: positive, lrSchedule: schedule = constantRate) {
  x = x - lr * lrSchedule(step) * gradient
}`,
  metrics: [STEP_BOUND_METRIC, CONTRACTION_METRIC],
  facts: ({ lr }) => ({ effectiveStep: lr, accepts: ['saddle'] }),
  bounds: (problem, { lr }, around) => ({
    stepBound: gameStepBound(problem, bound, around),
    contraction: contraction(problem, lr, factor, around),
  }),
  requires: (problem, { lr }, around) =>
    checkGameStep(lr, gameStepBound(problem, bound, around), 'take optimistic steps: `ogda` or `dadam3`'),
  build: ({ lr, schedule }) => {
    const rateAt = scheduled(lr, schedule);
    return gradientMethod({
      init: () => ({}),
      update(_state, x, gradient, step) {
        const rate = rateAt(step);
        for (let i = 0; i < x.length; i++) x[i] -= rate * gradient[i];
      },
    });
  },
});
