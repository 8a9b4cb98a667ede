/** The smallest energy-based model: a single parameter, whose true value is 1. */
import { defineProblem } from '../../api/problem.ts';
import {
  checkDensity,
  DENSITY_PARAM,
  densityFacts,
  densityOf,
  GRID_PARAM,
  modelledFacts,
  sharesOf,
} from '../../training/index.ts';
import { entropyOf, likelihoodOf } from './shared/likelihood.ts';

/** Multiplications per grid point for its energy and weight; an exponential function counts as ten. */
const PER_POINT = 12;

export const scaledEnergy = defineProblem({
  name: 'scaledEnergy',
  summary: 'An energy-based model with one parameter, the exponent of a known density. The solution is 1.',
  doc: `The model is \`p(x)\` proportional to \`exp(-E(x))\` with \`E = -theta log q\`, where q is the density to learn. Theta is an inverse
temperature; its true value is 1. \`loss\` is the cross-entropy, summed over a grid. The gradient is the \`mean of -log q\` under q minus the
same mean under the model, also summed over the grid; with \`ebm\`, a sampler estimates the second mean.

**Convex** in theta, as all models are that are linear in their parameters.

**Available to optimizers**: the energy, and samples from the target density.

**Validated** the gradient against finite differences of the loss. Contrastive divergence with an equivariant sampler ends near 1
(fixed seed); the difference is the bias of the sampler.`,
  cites: [
    {
      authors: 'P. Jaini, L. Holdijk, M. Welling',
      title: 'Learning Equivariant Energy Based Models with Equivariant Stein Variational Gradient Descent',
      venue: 'NeurIPS',
      year: 2021,
    },
  ],
  params: {
    of: { ...DENSITY_PARAM, suggestions: ['gaussianMixture', 'circles', 'kernelDensity(blobs)'] },
    start: { kind: 'positive', doc: 'Initial value of theta; its true value is 1.', default: 0.5 },
    grid: GRID_PARAM,
  },
  dataWrappers: ['kernelDensity'],
  examples: ['scaledEnergy(gaussianMixture, grid: 16)', 'scaledEnergy(circles(2), start: 2, grid: 16)'],
  metrics: [
    {
      name: 'loss',
      unit: '',
      better: 'lower',
      fold: 'last',
      doc: 'Cross-entropy between the target density and the model, evaluated on a grid of points, in nats. It equals the metric `divergence` plus the entropy of the target density.',
    },
    {
      name: 'divergence',
      unit: '',
      better: 'lower',
      fold: 'last',
      doc: 'Kullback-Leibler divergence from the target density to the model, in nats. It is 0 when the learned inverse temperature `theta` is 1.',
    },
    { name: 'theta', unit: '', fold: 'last', doc: 'The learned inverse temperature theta; its true value is 1.' },
  ],
  check: ({ of }) => checkDensity('scaledEnergy', of),
  facts: ({ of, grid }) => ({
    dimension: 1,
    gradientWork: grid * grid * PER_POINT,
    role: 'minimum',
    offers: ['energy'],
    models: modelledFacts(densityFacts(of), densityFacts(of).symmetries ?? []),
  }),
  build: ({ of, start, grid }, { random }) => {
    const density = densityOf(of, random);
    const energy = {
      value: (x: Float64Array, point: Float64Array) => -x[0] * density.logDensity(point),
      force(x: Float64Array, point: Float64Array, out: Float64Array) {
        density.slope(point, out);
        for (let c = 0; c < out.length; c++) out[c] *= x[0];
      },
      addSlope(_x: Float64Array, point: Float64Array, weight: number, out: Float64Array) {
        out[0] -= weight * density.logDensity(point);
      },
      draw: density.draw,
      startPoint: density.start,
    };
    const shares = sharesOf(density, grid);
    const { heights } = shares;
    const onGrid = {
      value: (x: Float64Array, i: number) => -x[0] * heights[i],
      addSlope(_x: Float64Array, i: number, weight: number, out: Float64Array) {
        out[0] -= weight * heights[i];
      },
    };
    const likelihood = likelihoodOf(onGrid, shares);
    const entropy = entropyOf(density);
    return {
      dimension: 1,
      energy,
      start: (x) => x.fill(start),
      gradient: (x, out) => likelihood.gradient(x, out),
      measure(x) {
        const divergence = likelihood.divergence(x);
        return { loss: divergence + entropy, divergence, theta: x[0] };
      },
    };
  },
});
