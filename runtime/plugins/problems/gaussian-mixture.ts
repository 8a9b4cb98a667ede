/** Normal distributions around a circle: a density whose symmetry can be selected, and broken. */
import type { Finding } from '../../api/issue.ts';
import { defineProblem } from '../../api/problem.ts';
import { unusedIf } from '../../api/usage.ts';
import { densityStart, LOG_DENSITY_METRICS, START_PARAMS, unusedStart } from '../../training/index.ts';
import { createMixture, shiftOrder } from './gaussian-mixture/mixture.ts';
import { densityField } from './shared/density-field.ts';

export const gaussianMixture = defineProblem({
  name: 'gaussianMixture',
  summary: 'A density of Gaussians around a circle, symmetric under rotations by the angle between them.',
  doc: `\`modes\` Gaussians with centres at \`radius (cos 2 pi k / modes, sin 2 pi k / modes)\`, each with the variance \`radial\` in the direction
from the origin and \`tangential\` at a right angle to it. The defaults are the four Gaussians of Jaini et al.

**Symmetric** under C_modes if the weights are equal; otherwise, only under rotations that do not change the weights. With a group that
is not a symmetry, an equivariant sampler samples another density.

**Known values**: log-densities are normalised, in nats. \`expectedLogDensity\` is the mean log-density of exact samples, computed by the
trapezoidal rule within 1e-6. With good particles, \`logDensity\` is close to it.

**Validated** scores against finite differences within 1e-7; the expected log-density of one Gaussian against
\`-1 - log(2 pi) - log(radial tangential) / 2\`, and of the four Gaussians against -3.40.`,
  cites: [
    {
      authors: 'P. Jaini, L. Holdijk, M. Welling',
      title: 'Learning Equivariant Energy Based Models with Equivariant Stein Variational Gradient Descent',
      venue: 'NeurIPS',
      year: 2021,
    },
  ],
  params: {
    weights: {
      kind: 'positive',
      list: true,
      minItems: 0,
      doc: 'Weights of the Gaussians, in any scale, counted from angle 0. If the list is empty, there are `modes` Gaussians with equal weights.',
      default: [],
      suggestions: ['2, 1, 1, 1', '2, 1, 2, 1'],
    },
    modes: {
      kind: 'count',
      min: 1,
      max: 64,
      doc: 'Number of Gaussians; only used if `weights` is empty.',
      default: 4,
      suggestions: ['4', '12'],
    },
    radius: {
      kind: 'real',
      min: 0,
      doc: 'Distance of their centres from the origin.',
      default: 3,
      suggestions: ['3', '8'],
    },
    radial: { kind: 'positive', doc: 'Variance of each Gaussian in the direction from the origin.', default: 1 },
    tangential: {
      kind: 'positive',
      doc: 'Variance of each Gaussian at a right angle to that direction.',
      default: 0.2,
    },
    ...START_PARAMS,
  },
  examples: ['gaussianMixture', 'gaussianMixture(modes: 3, radius: 2)', 'gaussianMixture(2, 1, 2, 1)'],
  metrics: [
    ...LOG_DENSITY_METRICS,
    {
      name: 'modeError',
      unit: '',
      range: { min: 0, max: 1 },
      better: 'lower',
      fold: 'last',
      doc: 'Total variation distance between the fractions of particles at each Gaussian and the mixture weights: 0 if they match, towards 1 if modes are missed.',
    },
    { name: 'meanRadius', unit: '', fold: 'last', doc: 'Mean distance of the particles from the origin.' },
  ],
  check: ({ modes, weights }) => checkWeights(modes, weights),
  unused: (values) => [
    ...unusedStart(values),
    ...unusedIf(values.weights.length > 0, ['modes'], '`weights` sets the number of Gaussians', 'remove one of them'),
  ],
  facts: ({ modes, weights }) => ({
    dimension: 2,
    // One exponential function per component.
    gradientWork: 10 * (weights.length || modes),
    role: 'density',
    symmetries: [{ group: 'Cn', order: shiftOrder(modes, weights) }],
    offers: ['samples', 'field'],
  }),
  build: (values, { random }) => {
    const mixture = createMixture(values);
    const counts = new Float64Array(mixture.shares.length);
    return {
      dimension: 2,
      start: densityStart(values, 2, random),
      gradient(x, out) {
        mixture.score(x[0], x[1], out);
        out[0] = -out[0];
        out[1] = -out[1];
      },
      samples: mixture,
      field: densityField(reach(values), (a, b) => mixture.logDensity(a, b)),
      measure(_x, { rows, nRows }) {
        let [logDensity, radius] = [0, 0];
        counts.fill(0);
        for (let i = 0; i < nRows; i++) {
          const a = rows[2 * i];
          const b = rows[2 * i + 1];
          logDensity += mixture.logDensity(a, b);
          radius += Math.hypot(a, b);
          counts[mixture.likeliest(a, b)]++;
        }
        let modeError = 0;
        for (let k = 0; k < counts.length; k++) modeError += Math.abs(counts[k] / nRows - mixture.shares[k]) / 2;
        return {
          logDensity: logDensity / nRows,
          expectedLogDensity: mixture.expectedLogDensity(),
          modeError,
          meanRadius: radius / nRows,
        };
      },
    };
  },
});

/** The centres plus three standard deviations, which is the region that charts show. */
function reach({ radius, radial, tangential }: { radius: number; radial: number; tangential: number }): number {
  return Math.abs(radius) + 3 * Math.sqrt(Math.max(radial, tangential));
}

/** If `modes` and the number of weights differ, one of them would be ignored without a message. */
function checkWeights(modes: number, weights: readonly number[]): readonly Finding[] {
  const { length } = weights;
  if (length === 0 || length === modes || modes === gaussianMixture.params.modes.default) return [];
  return [
    {
      code: 'problem/shape',
      message: `expected either weights or \`modes\`, found ${length} weights and \`modes: ${modes}\``,
      hint: 'the list of weights already sets the number of modes; remove `modes`',
      param: 'weights',
    },
  ];
}
