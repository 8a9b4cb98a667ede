/** Tests a symmetry of a posterior by comparing its log-density at random points and at their images. */
import type { PointMap } from '../../../api/group.ts';
import { createStream } from '../../../base/index.ts';
import { createPotential, type PosteriorValues } from './potential.ts';

const N_POINTS = 8;
/** Relative to the log-density; smaller differences are rounding errors. */
const TOLERANCE = 1e-9;
/** Multiplications. The test runs while the user types. */
const MAX_WORK = 2e7;

/** Implements `ProblemDescriptor.asymmetry`. */
export function asymmetryOf(values: PosteriorValues, maps: readonly PointMap[]): number | undefined {
  const facts = values.problem.descriptor.facts(values.problem.values);
  const { dimension, gradientWork = dimension, measureWork = gradientWork, startWork = 0 } = facts;
  if (startWork + N_POINTS * (maps.length + 1) * measureWork > MAX_WORK) return undefined;
  const random = createStream(0, 0, 'symmetry');
  const { inner, start, value } = createPotential(values, random);
  if (inner.fullBatch?.isEstimate) return undefined;
  const point = new Float64Array(dimension);
  const image = new Float64Array(dimension);
  let largest: number | undefined;
  for (let i = 0; i < N_POINTS; i++) {
    start(point, random);
    // Half of the points lie farther out, where the particles may move later.
    if (i % 2 === 1) for (let j = 0; j < dimension; j++) point[j] += 3 * random.normal();
    const own = value(point);
    if (!Number.isFinite(own)) continue;
    for (const map of maps) {
      map(point, image);
      const change = Math.abs(value(image) - own);
      if (Number.isNaN(change)) return Number.POSITIVE_INFINITY;
      largest = Math.max(largest ?? 0, change > TOLERANCE * (1 + Math.abs(own)) ? change : 0);
    }
  }
  return largest;
}
