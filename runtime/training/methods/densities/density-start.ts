/** Parameters of densities for the initial positions of particles. */
import type { Params } from '../../../api/descriptor.ts';
import type { RandomStream } from '../../../api/random.ts';
import { type UnusedArguments, unusedIf } from '../../../api/usage.ts';

export const START_PARAMS = {
  start: {
    kind: 'choice',
    doc: 'Distribution of the initial particles, which are independent.',
    default: 'normal',
    choices: {
      normal: 'Normal around the origin, with the standard deviation `spread` in every coordinate.',
      uniform: 'Uniform from -spread to spread in every coordinate.',
      cloud:
        'A cloud in a random place, another one in every repeat: normal around a centre that is uniform from -spread to spread, with a variance that is uniform from 0 to `cloudVariance`.',
    },
  },
  spread: {
    kind: 'positive',
    doc: 'Distance of the initial particles from the origin.',
    default: 2,
    suggestions: ['2', '5', '8'],
  },
  cloudVariance: {
    kind: 'positive',
    doc: 'Largest variance of a cloud; only used with `start: cloud`.',
    default: 4,
  },
} as const satisfies Params;

export interface StartValues {
  readonly start: keyof typeof START_PARAMS.start.choices;
  readonly spread: number;
  readonly cloudVariance: number;
}

/** `random` is used once per run, to draw the centre and the variance of a `cloud`. */
export function densityStart({ start, spread, cloudVariance }: StartValues, dimension: number, random: RandomStream) {
  const centre = new Float64Array(dimension);
  let deviation = spread;
  if (start === 'cloud') {
    for (let c = 0; c < dimension; c++) centre[c] = spread * (2 * random.uniform() - 1);
    deviation = Math.sqrt(cloudVariance * random.uniform());
  }
  return (x: Float64Array, random: RandomStream): void => {
    if (start === 'uniform') {
      for (let c = 0; c < dimension; c++) x[c] = spread * (2 * random.uniform() - 1);
    } else {
      random.fillNormal(x);
      for (let c = 0; c < dimension; c++) x[c] = centre[c] + deviation * x[c];
    }
  };
}

/** For `unused` of a descriptor with `START_PARAMS`. */
export const unusedStart = ({ start }: { readonly start: string }): readonly UnusedArguments[] =>
  unusedIf(start !== 'cloud', ['cloudVariance'], 'the particles do not start as a cloud', 'add `start: cloud`');
