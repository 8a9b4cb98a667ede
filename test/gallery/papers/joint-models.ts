/** The part of equivariant SVGD on joint models of images and of real labels: its claims and our controls. */
import { intervalOfMean } from '../../../runtime/base/expr/intervals.ts';
import { estimate, exact, meanOf } from '../format.ts';
import { type Claim, type Control, type ExperimentName, holdsIf, type ValuesAt } from '../paper.ts';

const IMAGES = 'papers/joint-models:images';
const REGRESSION = 'papers/joint-models:regression';

export const JOINT_MODEL_RUNS = { [IMAGES]: ['accuracy', 'separation'], [REGRESSION]: ['explained'] };

export const JOINT_MODEL_LIMITS = [
  'The images do not test the sampler: in NumPy, with a tenth of the weight on the density, particles that never move give nearly the same accuracy. Their step sizes were tuned on other seeds, but on the same test images.',
  'The verdict on regression depends on the step sizes. The second-best pair of the grid, `lr = 0.003` and `move = 0.01`, is almost as good in tuning, and gives an R² of 0.71 ± 0.14 on six of these seeds.',
];

/** The test of `significantly`. */
const clearlyExceeds = (values: readonly number[], threshold: number): boolean =>
  meanOf(values) - threshold > intervalOfMean(values);

export function jointModelClaims(at: ValuesAt): readonly Claim[] {
  const accuracy = (method: string): readonly number[] => at(IMAGES, 'accuracy', { method });
  const separation = (method: string): readonly number[] => at(IMAGES, 'separation', { method });
  const explained = (method: string): readonly number[] => at(REGRESSION, 'explained', { method });
  return [
    {
      claim: 'Joint models classify images.',
      source: 'abstract',
      paper: 'an experiment; our threshold is an accuracy of 0.6',
      ours: `${estimate(accuracy('equivariant'), 2)}; an invariant classifier without a density: ${estimate(accuracy('conditional'), 2)}`,
      experiments: [IMAGES],
      verdict: holdsIf(clearlyExceeds(accuracy('equivariant'), 0.6)),
    },
    {
      claim: 'Joint models predict real-valued labels.',
      source: 'abstract',
      paper: 'an experiment; our threshold is an R² of 0.5',
      ours: `${estimate(explained('equivariant'), 2)}, with ${Math.min(...explained('equivariant')).toFixed(2)} in the worst seed; without a density: ${estimate(explained('conditional'), 2)}`,
      experiments: [REGRESSION],
      verdict: holdsIf(clearlyExceeds(explained('equivariant'), 0.5)),
    },
    {
      claim: 'The joint model tells images from shuffled pixels, by our threshold of 0.8.',
      source: 'control',
      ours: `${exact(separation('equivariant'), 3)}; without a density: ${estimate(separation('conditional'), 2)}`,
      experiments: [IMAGES],
      verdict: holdsIf(clearlyExceeds(separation('equivariant'), 0.8)),
    },
    ...symmetryControls(IMAGES, 'accuracy on images', accuracy),
    ...symmetryControls(REGRESSION, 'R² of the regression', explained),
  ];
}

const PAIRS = [
  { cause: 'Symmetry in both energy and sampler', method: 'equivariant', rival: 'plain' },
  { cause: 'The invariant energy alone', method: 'invariant', rival: 'plain' },
  { cause: 'Adding the equivariant sampler', method: 'equivariant', rival: 'invariant' },
];

function symmetryControls(
  experiment: ExperimentName,
  quantity: string,
  valuesOf: (method: string) => readonly number[],
): readonly Control[] {
  return PAIRS.map(({ cause, method, rival }) => {
    const gains = valuesOf(method).map((value, seed) => value - valuesOf(rival)[seed]);
    return {
      claim: `${cause} raises the ${quantity}.`,
      source: 'control',
      ours: `by ${estimate(gains, 2)}`,
      experiments: [experiment],
      verdict: holdsIf(clearlyExceeds(gains, 0)),
    };
  });
}
