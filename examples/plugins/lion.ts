/**
 * A plugin with the optimizer Lion, and a problem that suits it, because some of its gradients are extremely large. Like every
 * plugin, it only imports `syncline/plugin`; `syncline.config.json` loads it.
 */
import {
  count,
  defineOptimizer,
  definePlugin,
  defineProblem,
  fraction,
  gradientMethod,
  positive,
  type RandomStream,
  real,
} from 'syncline/plugin';

const belowOne = (name: string, value: number) =>
  value < 1 ? [] : [{ code: 'value/range', message: `\`${name}\` must be below 1, found ${value}`, param: name }];

export const lion = defineOptimizer({
  name: 'lion',
  summary: 'Steps of constant length in the direction of the sign of the momentum, with decoupled decay.',
  doc: `With \`c = beta1 m + (1 - beta1) g\`: \`x = x - lr (sign(c) + weightDecay x)\`, then \`m = beta2 m + (1 - beta2) g\`. Every
coordinate moves by \`lr\` in every step, because only the sign of the gradient is used.

If all gradients are multiplied by the same factor, the run does not change. Near a minimum, the iterate still moves by \`lr\`
in every step, so the remaining distance is about \`lr\`.

**Validated**: two steps equal the formulas by hand; on a quadratic the distance to the minimum is \`1 - lr k\` after k steps;
gradients that are 64 times as large give the same bytes.`,
  cites: [
    {
      authors:
        'X. Chen, C. Liang, D. Huang, E. Real, K. Wang, Y. Liu, H. Pham, X. Dong, T. Luong, C.-J. Hsieh, Y. Lu, Q. V. Le',
      title: 'Symbolic Discovery of Optimization Algorithms',
      venue: 'NeurIPS',
      year: 2023,
    },
  ],
  params: {
    lr: positive('Step size: the distance that every coordinate moves in every step.', {
      suggestions: ['0.01', '0.001'],
    }),
    beta1: fraction('Share of the momentum in the direction of a step, below 1.', { default: 0.9 }),
    beta2: fraction('Share of the momentum that is kept for the next step, below 1.', { default: 0.99 }),
    weightDecay: real('Decoupled decay: share of the iterate that is subtracted in each step, times `lr`.', {
      min: 0,
      default: 0,
    }),
  },
  examples: ['lion(lr: 0.01)', 'lion(lr: 0.001, beta1: 0.95, beta2: 0.98)', 'lion(lr: 0.01, weightDecay: 0.1)'],
  check: ({ beta1, beta2 }) => [...belowOne('beta1', beta1), ...belowOne('beta2', beta2)],
  // The steps do not grow with the gradient, so they do not follow a differential equation of it.
  facts: () => ({ effectiveStep: null, accepts: ['minimum'] }),
  bounds: () => ({}),
  build: ({ lr, beta1, beta2, weightDecay }) =>
    gradientMethod({
      init: (dimension) => ({ momentum: new Float64Array(dimension) }),
      update({ momentum }, x, gradient) {
        for (let i = 0; i < x.length; i++) {
          const direction = beta1 * momentum[i] + (1 - beta1) * gradient[i];
          x[i] -= lr * (Math.sign(direction) + weightDecay * x[i]);
          momentum[i] = beta2 * momentum[i] + (1 - beta2) * gradient[i];
        }
      },
    }),
});

/** Student's t distribution: a normal number divided by the root mean square of `degrees` others. */
function drawT(random: RandomStream, degrees: number): number {
  let squares = 0;
  const normal = random.normal();
  for (let k = 0; k < degrees; k++) squares += random.normal() ** 2;
  return normal / Math.sqrt(squares / degrees);
}

export const heavyTailed = defineProblem({
  name: 'heavyTailed',
  summary: 'A quadratic whose gradients have noise with heavy tails. The minimum is 0 at the origin.',
  doc: `The loss is \`f(x) = 1/2 (x1^2 + ... + xd^2)\`; in every coordinate, the gradient is \`xi\` plus \`noise\` times a number
with Student's t distribution. With 1 degree of freedom, this is the Cauchy distribution, which has no mean; with 2, the
variance is infinite; with many, it is nearly the normal distribution.

**Gradient descent** with 1 degree of freedom ends in a Cauchy distribution of scale \`noise\` for every step size below 1, because
a sum of Cauchy numbers is a Cauchy number, and \`(1 - lr) s + lr noise = s\` for \`s = noise\`. So half of the coordinates are
always farther than \`noise\` from the minimum.

**Validated**: the median of that distribution over 20 seeds, in \`lion.syncline\`.`,
  cites: [
    {
      authors: 'J. Zhang, S. P. Karimireddy, A. Veit, S. Kim, S. J. Reddi, S. Kumar, S. Sra',
      title: 'Why are Adaptive Methods Good for Attention Models?',
      venue: 'NeurIPS',
      year: 2020,
    },
  ],
  params: {
    dimension: count('Number of coordinates, which are independent.', {
      min: 1,
      max: 100_000,
      default: 50,
    }),
    noise: positive('Scale of the noise in each coordinate of the gradient.', {
      default: 1,
      suggestions: ['0.1', '1'],
    }),
    degrees: count('Degrees of freedom of the noise; fewer degrees give heavier tails.', {
      min: 1,
      max: 100,
      default: 1,
      suggestions: ['1', '2', '30'],
    }),
  },
  examples: ['heavyTailed(10, noise: 0.1, degrees: 5)', 'heavyTailed(20, noise: 0.05, degrees: 30)'],
  metrics: [
    { name: 'loss', unit: '', fold: 'last', doc: 'Loss at the iterate, without noise.' },
    { name: 'medianError', unit: '', fold: 'last', doc: 'Median over the coordinates of the distance to the minimum.' },
  ],
  facts: ({ dimension }) => ({
    dimension,
    role: 'minimum',
    smoothness: 1,
    strongConvexity: 1,
    stiffness: 1,
    optimum: 0,
  }),
  build: ({ dimension, noise, degrees }) => ({
    dimension,
    start: (x) => void x.fill(1),
    gradient(x, out, random) {
      for (let i = 0; i < dimension; i++) out[i] = x[i] + noise * drawT(random, degrees);
    },
    measure(x) {
      const errors = x.map(Math.abs).sort();
      const middle = (dimension - 1) / 2;
      return {
        loss: x.reduce((sum, value) => sum + value * value, 0) / 2,
        medianError: (errors[Math.floor(middle)] + errors[Math.ceil(middle)]) / 2,
      };
    },
  }),
});

export default definePlugin({ apiVersion: 1, kinds: [lion, heavyTailed] });
