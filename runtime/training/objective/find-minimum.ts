/**
 * The minimum of a convex objective to nearly machine precision, by L-BFGS (Nocedal and Wright, Numerical Optimization,
 * chapter 7). The line search relies on slopes, which stay accurate when differences of the loss are rounding noise.
 */
import type { ProblemFacts } from '../../api/problem.ts';
import { difference, holdsOnLines, isFiniteProbe, type Probe, probeAt, probeDirections } from './line-probes.ts';
import { addScaled, dot, norm, type Objective, scale } from './objective.ts';

/** `tolerance` is the accepted error of `value`. `reason` says why no minimum can be trusted. */
export type Minimum = { readonly value: number; readonly tolerance: number } | { readonly reason: string };

const MAX_EVALUATIONS = 3000;
const MAX_LINE_STEPS = 50;
/** Numbers in the steps that L-BFGS remembers. Small problems get a long memory, which helps if they are ill-conditioned. */
const MEMORY = 100_000;
/** Relative errors of the minimum: at which the search ends, and up to which its result is used. */
const TARGET_ERROR = 1e-15;
export const ACCEPTED_ERROR = 1e-10;
/** Iterations without a smaller error after which an acceptable result is final. */
const PATIENCE = 10;

const NOT_CONVEX = { reason: 'the loss is not convex' };

interface Update {
  readonly step: Float64Array;
  readonly change: Float64Array;
  readonly curvature: number;
}

/** Unless the facts state convexity, it is tested between all iterates and on lines through the start and the end. */
export function findMinimum(
  objective: Objective,
  { dimension, isConvex, strongConvexity }: Pick<ProblemFacts, 'dimension' | 'isConvex' | 'strongConvexity'>,
): Minimum {
  let nEvaluations = 0;
  const probe = (x: Float64Array): Probe => {
    nEvaluations++;
    return probeAt(objective, x);
  };
  const start = [0, 1].map((value) => probe(new Float64Array(dimension).fill(value))).find(isFiniteProbe);
  if (!start) return { reason: 'the loss or its gradient is not finite where all weights are 0 or 1' };
  const sizeOf = ({ loss }: Probe): number => Math.max(Math.abs(loss), Math.min(1, Math.abs(start.loss)));
  const liesAboveTangent = (from: Probe, to: Probe): boolean =>
    to.loss - from.loss >= dot(from.gradient, difference(to.x, from.x)) - ACCEPTED_ERROR * (sizeOf(from) + sizeOf(to));
  const isConvexPair = (a: Probe, b: Probe): boolean => liesAboveTangent(a, b) && liesAboveTangent(b, a);
  const isConvexAround = ({ x }: Probe): boolean =>
    isConvex || holdsOnLines(objective, x, probeDirections(dimension), isConvexPair);
  // Without strong convexity, the bound holds for minimizers within the distance 1 + |x|.
  const errorOf = ({ x, gradient }: Probe): number =>
    strongConvexity ? dot(gradient, gradient) / (2 * strongConvexity) : norm(gradient) * (1 + norm(x));
  const isWithin = (point: Probe, error: number): boolean => errorOf(point) <= error * sizeOf(point);
  if (!isConvexAround(start)) return NOT_CONVEX;

  const updates: Update[] = [];
  const maxUpdates = Math.max(10, Math.min(4 * dimension, MEMORY / dimension));
  let current = start;
  let best = start;
  let sinceBest = 0;
  while (nEvaluations < MAX_EVALUATIONS && !isWithin(best, sinceBest < PATIENCE ? TARGET_ERROR : ACCEPTED_ERROR)) {
    const next = searchLine(
      probe,
      current,
      descentDirection(current.gradient, updates),
      ACCEPTED_ERROR * sizeOf(current),
    );
    if (!next) {
      if (updates.length === 0) break;
      updates.length = 0;
      continue;
    }
    if (!isConvex && !isConvexPair(current, next)) return NOT_CONVEX;
    const step = difference(next.x, current.x);
    const change = difference(next.gradient, current.gradient);
    if (updates.push({ step, change, curvature: dot(step, change) }) > maxUpdates) updates.shift();
    current = next;
    sinceBest = errorOf(current) < errorOf(best) ? 0 : sinceBest + 1;
    if (sinceBest === 0) best = current;
  }
  if (!isWithin(best, ACCEPTED_ERROR)) {
    return {
      reason: 'the minimum was not found precisely; the loss may be nonsmooth, unbounded, or need regularization',
    };
  }
  return isConvexAround(best) ? { value: best.loss, tolerance: ACCEPTED_ERROR * sizeOf(best) } : NOT_CONVEX;
}

/** The two-loop recursion. */
function descentDirection(gradient: Float64Array, updates: readonly Update[]): Float64Array {
  const direction = scale(gradient.slice(), -1);
  const weights = new Float64Array(updates.length);
  for (let k = updates.length - 1; k >= 0; k--) {
    weights[k] = dot(updates[k].step, direction) / updates[k].curvature;
    addScaled(direction, -weights[k], updates[k].change);
  }
  const last = updates.at(-1);
  scale(direction, last ? last.curvature / dot(last.change, last.change) : 1 / norm(gradient));
  for (const [k, { step, change, curvature }] of updates.entries()) {
    addScaled(direction, weights[k] - dot(change, direction) / curvature, step);
  }
  return direction;
}

/** Bisects until the slope has flattened and the loss has not risen by more than `noise`. */
function searchLine(
  probe: (x: Float64Array) => Probe,
  from: Probe,
  direction: Float64Array,
  noise: number,
): Probe | undefined {
  const initialSlope = dot(from.gradient, direction);
  let low = 0;
  let high = Number.POSITIVE_INFINITY;
  let length = 1;
  for (let k = 0; k < MAX_LINE_STEPS && initialSlope < 0; k++) {
    const next = probe(addScaled(from.x.slice(), length, direction));
    const slope = dot(next.gradient, direction);
    if (!(next.loss <= from.loss + noise && slope <= -0.9 * initialSlope)) high = length;
    else if (slope < 0.9 * initialSlope) low = length;
    else return next;
    length = Number.isFinite(high) ? (low + high) / 2 : 4 * length;
  }
  return undefined;
}
