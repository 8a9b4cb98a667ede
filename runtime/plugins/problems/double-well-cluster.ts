/**
 * A few particles whose pairs have two preferred distances: the many-body density of the papers on equivariant
 * samplers.
 */
import { defineProblem } from '../../api/problem.ts';
import { densityStart, START_PARAMS, unusedStart } from '../../training/index.ts';

export const doubleWellCluster = defineProblem({
  name: 'doubleWellCluster',
  summary: 'Particles in the plane with a double-well potential for every pair: DW-4 for four particles.',
  doc: `An iterate is a configuration: the coordinates of \`points\` points, point after point. With d the distance of a pair and u = d -
\`distance\` its energy is \`linear u + quadratic u^2 + quartic u^4\`; the energy of the configuration is the sum over all pairs, divided by
\`temperature\`. With the defaults, this is DW-4 of Koehler, Klein and Noe: a pair has the lowest energy at a distance of \`4 - 1.49\` or
\`4 + 1.49\`, and four points cannot all have such distances.

**Centre of mass** The energy does not depend on the position of the configuration. To make the density finite, the centre of mass has
an independent normal density with standard deviation \`trap\`. (The program of Jaini et al. subtracts the centre instead.)

**Symmetric** under permutations of the points (S_n), rotations and reflections, so \`product(cyclic(4), permutations(4))\` is a symmetry
group.

**Known values**: the log-density up to a constant; there is no closed form of its mean.

**Validated** scores against finite differences within 1e-7; invariance under permutations and rotations. A long random walk
(Metropolis) on the defaults has a mean energy of -22.5 within 0.2 and a mean distance of 4.04. With a few dozen particles, \`svgd\` gives
-24 .. -25, close to the minimum of the energy, because in eight dimensions so few particles hardly repel each other.`,
  cites: [
    {
      authors: 'J. Koehler, L. Klein, F. Noe',
      title: 'Equivariant Flows: Exact Likelihood Generative Learning for Symmetric Densities',
      venue: 'ICML',
      year: 2020,
    },
    {
      authors: 'P. Jaini, L. Holdijk, M. Welling',
      title: 'Learning Equivariant Energy Based Models with Equivariant Stein Variational Gradient Descent',
      venue: 'NeurIPS',
      year: 2021,
    },
  ],
  params: {
    points: {
      kind: 'count',
      min: 2,
      max: 1000,
      doc: 'Points of a configuration, each with two coordinates.',
      default: 4,
    },
    distance: { kind: 'positive', doc: 'The distance midway between the two wells of a pair.', default: 4 },
    linear: {
      kind: 'real',
      doc: 'Coefficient of the distance in the energy; a value other than 0 makes one of the wells deeper.',
      default: 0,
    },
    quadratic: { kind: 'real', doc: 'Coefficient of the squared distance; below 0 there are two wells.', default: -4 },
    quartic: {
      kind: 'positive',
      doc: 'Coefficient of the fourth power, which keeps the points together.',
      default: 0.9,
    },
    temperature: {
      kind: 'positive',
      doc: 'Temperature, which divides the energy: larger values make the density flatter.',
      default: 1,
    },
    trap: { kind: 'positive', doc: 'Standard deviation of the centre of mass.', default: 1 },
    ...START_PARAMS,
  },
  examples: ['doubleWellCluster', 'doubleWellCluster(points: 3, temperature: 2)'],
  metrics: [
    {
      name: 'logDensity',
      unit: '',
      fold: 'last',
      doc: 'Mean log-density of the configurations up to a constant, in nats: minus the energy over the temperature, minus the term of the centre.',
    },
    {
      name: 'energy',
      unit: '',
      fold: 'last',
      doc: 'Mean over the configurations of the energy of all pairs, in units of the parameters.',
    },
    { name: 'pairDistance', unit: '', fold: 'last', doc: 'Mean distance between two points.' },
    { name: 'nearestDistance', unit: '', fold: 'last', doc: 'Mean distance of a point to its nearest neighbour.' },
  ],
  unused: unusedStart,
  facts: ({ points }) => ({
    dimension: 2 * points,
    gradientWork: 10 * points * points,
    role: 'density',
    symmetries: [{ group: 'Sn', points }, { group: 'SO2' }],
  }),
  build: (values, { random }) => {
    const { points, distance, linear, quadratic, quartic, temperature, trap } = values;
    const dimension = 2 * points;
    const energyOf = (d: number) => {
      const u = d - distance;
      return u * (linear + u * (quadratic + quartic * u * u));
    };
    const forceOf = (d: number) => {
      const u = d - distance;
      return (linear + u * (2 * quadratic + 4 * quartic * u * u)) / temperature;
    };
    const distanceOf = (x: Float64Array, at: number, a: number, b: number) => {
      const across = x[at + 2 * a] - x[at + 2 * b];
      const along = x[at + 2 * a + 1] - x[at + 2 * b + 1];
      return Math.sqrt(across * across + along * along);
    };
    /** Mean of one of the two coordinates over all particles. */
    const centreOf = (x: Float64Array, at: number, c: number) => {
      let sum = 0;
      for (let a = 0; a < points; a++) sum += x[at + 2 * a + c];
      return sum / points;
    };
    return {
      dimension,
      start: densityStart(values, dimension, random),
      gradient(x, out) {
        for (let c = 0; c < 2; c++) {
          const pull = centreOf(x, 0, c) / (trap * trap * points);
          for (let a = 0; a < points; a++) out[2 * a + c] = pull;
        }
        for (let a = 0; a < points; a++) {
          for (let b = a + 1; b < points; b++) {
            const d = distanceOf(x, 0, a, b);
            // Particles at the same position have no direction in which to separate.
            const pull = d === 0 ? 0 : forceOf(d) / d;
            for (let c = 0; c < 2; c++) {
              const difference = x[2 * a + c] - x[2 * b + c];
              out[2 * a + c] += pull * difference;
              out[2 * b + c] -= pull * difference;
            }
          }
        }
      },
      measure(_x, { rows, nRows }) {
        const nPairs = (points * (points - 1)) / 2;
        let [logDensity, meanEnergy, pairDistance, nearestDistance] = [0, 0, 0, 0];
        for (let row = 0; row < nRows; row++) {
          const at = row * dimension;
          let energy = 0;
          for (let a = 0; a < points; a++) {
            let nearest = Number.POSITIVE_INFINITY;
            for (let b = 0; b < points; b++) {
              if (a === b) continue;
              const d = distanceOf(rows, at, a, b);
              nearest = Math.min(nearest, d);
              if (b < a) continue;
              energy += energyOf(d);
              pairDistance += d / (nPairs * nRows);
            }
            nearestDistance += nearest / (points * nRows);
          }
          const centre = centreOf(rows, at, 0) ** 2 + centreOf(rows, at, 1) ** 2;
          logDensity -= (energy / temperature + centre / (2 * trap * trap)) / nRows;
          meanEnergy += energy / nRows;
        }
        return { logDensity, energy: meanEnergy, pairDistance, nearestDistance };
      },
    };
  },
});
