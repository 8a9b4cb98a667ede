// @ts-check
/** Verifies solutions against the unscaled program. Each error is relative to the terms of its sum, so units do not matter. */

/** @typedef {import('./scale.js').Program} Program */
/** @typedef {readonly number[]} Vector */

/** @type {(terms: Vector) => number} */
const sum = (terms) => terms.reduce((total, term) => total + term, 0);

/** @type {(terms: Vector) => number} The sum as a fraction of the absolute terms, from -1 to 1. */
export const relativeSum = (terms) => sum(terms) / (sum(terms.map(Math.abs)) || 1);

/** @type {(program: Program, x: Vector) => number[]} */
export const costTerms = ({ costs }, x) => costs.map((cost, i) => cost * x[i]);

/** @type {(program: Program, x: Vector) => number} */
export const costOf = (program, x) => sum(costTerms(program, x));

/** @type {(constraint: import('./scale.js').Constraint, x: Vector) => number[]} */
const excessTerms = ({ indices, values, bound }, x) => [...values.map((value, k) => value * x[indices[k]]), -bound];

/** @type {(program: Program, x: Vector, tolerance: number) => boolean} */
export const isFeasible = ({ constraints }, x, tolerance) =>
  x.every((value) => value >= 0) &&
  constraints.every((constraint) => {
    const excess = relativeSum(excessTerms(constraint, x));
    return (constraint.isEquation ? Math.abs(excess) : excess) <= tolerance;
  });

/**
 * Whether the multipliers of the constraints prove that no solution costs less than `x`, by weak duality.
 * @type {(program: Program, x: Vector, multipliers: Vector, tolerance: number) => boolean}
 */
export function provesOptimality(program, x, multipliers, tolerance) {
  const dual = dualOf(program);
  const y = inequalitiesOf(program).map(({ row, sign }) => Math.max(0, sign * multipliers[row]));
  const limits = upperLimitsOf(program);
  // The solver ignores a tiny negative reduced cost. The limit of its variable bounds what this can lose.
  const losses = dual.constraints.map((constraint, i) => {
    const terms = excessTerms(constraint, y);
    return relativeSum(terms) <= tolerance ? 0 : sum(terms) * limits[i];
  });
  return Math.abs(relativeSum([...costTerms(program, x), ...costTerms(dual, y), ...losses])) <= tolerance;
}

/**
 * The upper bound of each variable that follows from a single constraint without negative coefficients.
 * @param {Program} program
 */
function upperLimitsOf({ costs, constraints }) {
  const limits = costs.map(() => Infinity);
  for (const { indices, values, bound } of constraints) {
    if (values.some((value) => value < 0)) continue;
    for (const [k, i] of indices.entries()) if (values[k] > 0) limits[i] = Math.min(limits[i], bound / values[k]);
  }
  return limits;
}

/**
 * An equation is two inequalities.
 * @param {Program} program
 */
const inequalitiesOf = ({ constraints }) =>
  constraints.flatMap(({ isEquation }, row) => (isEquation ? [1, -1] : [1]).map((sign) => ({ row, sign })));

/**
 * Minimizes `dot(b, y)` subject to `-transpose(A) y <= c`. Its optimum is minus the optimum of `program` without integers.
 * @param {Program} program
 * @returns {Program}
 */
export function dualOf(program) {
  /** @type {import('./scale.js').Constraint[]} */
  const constraints = program.costs.map((bound) => ({ indices: [], values: [], bound, isEquation: false }));
  const costs = [];
  for (const { row, sign } of inequalitiesOf(program)) {
    const { indices, values, bound } = program.constraints[row];
    for (const [k, column] of indices.entries()) {
      constraints[column].indices.push(costs.length);
      constraints[column].values.push(-sign * values[k]);
    }
    costs.push(sign * bound);
  }
  return { costs, constraints, integers: [] };
}
