/** The product of two numbers: the smallest problem with minima of different flatness. */
import { defineProblem } from '../../api/problem.ts';
import { unusedIf } from '../../api/usage.ts';

export const uvToy = defineProblem({
  name: 'uvToy',
  summary: 'Fits the product u v to a number. Label noise finds the flattest point of a curve of minima.',
  doc: `\`f(u, v) = 1/2 (u v - target)^2\`; the gradient is \`r (v, u)\` with the residual r, averaged over a batch of samples that only differ in
the noise of their labels. Every point of the hyperbola \`u v = target\` is a minimum. Its curvature is the **sharpness** \`h = u^2 + v^2\`,
which is also the trace of the Hessian everywhere. The flattest minimum is \`u = v = sqrt(target)\` with \`h = 2 target\`.

**Imbalance** \`D = u^2 - v^2\` changes by the factor \`1 - lr^2 r^2\` in every step of \`sgd\`. Without a residual, it is constant; with
label noise of standard deviation sigma, it decays by the factor \`exp(-lr^2 sigma^2 / (1 - lr h / 2))\` per step on average.

**Stiffness** \`2 target\`, the curvature at the flattest minimum: every other minimum needs smaller steps.

**Validated** gradients against finite differences; the formula for the imbalance to 1e-12.`,
  cites: [
    {
      authors: 'A. Damian, T. Ma, J. D. Lee',
      title: 'Label Noise SGD Provably Prefers Flat Global Minimizers',
      venue: 'NeurIPS',
      year: 2021,
    },
  ],
  params: {
    u: {
      kind: 'positive',
      doc: 'Initial value of u. The initial v follows from it, the target and `residual`.',
      default: 3,
      suggestions: ['3', '2'],
    },
    residual: { kind: 'real', doc: 'The residual u v - target at the start; 0 starts at a minimum.', default: 0 },
    target: { kind: 'positive', doc: 'Target value of the product u v.', default: 1 },
    batch: {
      kind: 'count',
      min: 1,
      max: 100_000,
      doc: 'Samples per gradient, each with a label of its own where labels have noise.',
      default: 1,
      suggestions: ['1', '4'],
    },
  },
  examples: ['uvToy(2, residual: -0.6)', 'uvToy(1.5, residual: 0.5, target: 2, batch: 4)'],
  metrics: [
    {
      name: 'loss',
      unit: '',
      range: { min: 0 },
      better: 'lower',
      fold: 'last',
      doc: 'Half the squared difference between the product of the two weights and the target, without label noise.',
    },
    {
      name: 'sharpness',
      unit: '',
      better: 'lower',
      fold: 'last',
      doc: 'Trace of the Hessian of the loss. It equals u^2 + v^2, where u and v are the two weights, whose product is fitted to the target.',
    },
    {
      name: 'imbalance',
      unit: '',
      fold: 'last',
      doc: 'The difference u^2 - v^2, where u and v are the two weights, whose product is fitted to the target. It is 0 at the flattest minimum.',
    },
  ],
  unused: (_, { optimizer, altersMessages }) =>
    unusedIf(
      optimizer && !optimizer.needs?.includes('labels') && !altersMessages,
      ['batch'],
      'all samples are equal without label noise',
      'train with `labelNoise`',
    ),
  facts: ({ target, batch }) => ({
    dimension: 2,
    role: 'minimum',
    stiffness: 2 * target,
    optimum: 0,
    nClasses: null,
    samplesPerGradient: batch,
    offers: ['labels', 'curvatures'],
  }),
  build: ({ u, residual, target, batch }) => ({
    dimension: 2,
    labels: { nClasses: null },
    curvatures: {
      count: 2,
      at([u, v], out) {
        // The determinant of the Hessian, (u v)^2 - (u v + r)^2, vanishes with the residual r.
        const r = u * v - target;
        const trace = u * u + v * v;
        const determinant = -r * (2 * u * v + r);
        out[1] = (trace + Math.sqrt(trace * trace - 4 * determinant)) / 2;
        out[0] = determinant / out[1];
      },
    },
    start(x) {
      x[0] = u;
      x[1] = (target + residual) / u;
    },
    gradient(x, out, _random, _worker, relabel) {
      const product = x[0] * x[1];
      let r = product - target;
      if (relabel) {
        r = 0;
        for (let k = 0; k < batch; k++) r += (product - relabel(target)) / batch;
      }
      out[0] = r * x[1];
      out[1] = r * x[0];
    },
    measure(x) {
      return {
        loss: (x[0] * x[1] - target) ** 2 / 2,
        sharpness: x[0] * x[0] + x[1] * x[1],
        imbalance: (x[0] - x[1]) * (x[0] + x[1]),
      };
    },
  }),
});
