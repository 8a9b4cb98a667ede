/** The problem `myKind`, a plugin for Syncline. */
import { count, definePlugin, defineProblem, real } from 'syncline/plugin';

export const myKind = defineProblem({
  name: 'myKind',
  // TODO: a summary in one line, and a detailed description.
  summary: 'A round bowl with normal noise on its gradients; minimum 0 at the origin.',
  doc: `The loss is \`f(x) = 1/2 (x1^2 + ... + xd^2)\`; an optimizer gets \`xi\` plus normal noise in every coordinate.

**Smoothness** and **strong convexity** are 1: plain gradient steps converge for a step size below 2, by the factor
\`1 - lr\` per step, down to what the noise leaves.`,
  cites: [
    // TODO: the publication that describes it.
    { authors: 'A. Author', title: 'A title', venue: 'A venue', year: 2024 },
  ],
  params: {
    dimension: count('Number of coordinates.', { min: 1, max: 100_000, default: 10 }),
    noise: real('Standard deviation of the noise in each coordinate of a gradient.', { min: 0, default: 0.1 }),
  },
  examples: ['myKind(10, noise: 0.1)', 'myKind'],
  metrics: [{ name: 'loss', unit: '', fold: 'last', doc: 'Loss at the iterate, without noise.' }],
  // TODO: properties that are known without a run. Omit unknown ones.
  facts: ({ dimension }) => ({
    dimension,
    role: 'minimum',
    smoothness: 1,
    strongConvexity: 1,
    stiffness: 1,
    optimum: 0,
    // If the loss is a mean over a data set, `posterior` needs its size:
    // nSamples: data.descriptor.shape(data.values).nSamples,
  }),
  build: ({ dimension, noise }) => ({
    dimension,
    start: (x) => void x.fill(1),
    // TODO: write the gradient of a new sample to `out`. Use `random` for all random numbers.
    gradient(x, out, random) {
      for (let i = 0; i < dimension; i++) out[i] = x[i] + noise * random.normal();
    },
    // One value for each of the metrics. With several particles or workers, `x` is their mean, and the second
    // argument has each of them in `rows`.
    measure: (x) => ({ loss: x.reduce((sum, value) => sum + value * value, 0) / 2 }),
  }),
});

export default definePlugin({ apiVersion: 1, kinds: [myKind] });
