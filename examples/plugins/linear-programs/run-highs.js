// @ts-check
/** Runs HiGHS on a scaled program, and converts its unverified answer to the original units. */
import loadHighs from 'highs';

// A function must be synchronous, so the solver is loaded with the module.
const highs = await loadHighs();

/**
 * `solutions` and `multipliers` have each vector with and without its noise, and are empty unless the status is `optimal`.
 * @typedef {{ status: 'optimal' | 'noOptimum' | 'failed', solutions: number[][], multipliers: number[][] }} Answer
 */

/** By default, bounds from 1e20 on count as infinite. */
const OPTIONS = { output_flag: false, mip_rel_gap: 0, mip_abs_gap: 0, infinite_bound: Number.MAX_VALUE };

/** By default, 1e-6 counts as the integer 0, which `x <= 1e7 y` turns into a large error. */
const STRICT_OPTIONS = {
  mip_feasibility_tolerance: 1e-9,
  primal_feasibility_tolerance: 1e-10,
  dual_feasibility_tolerance: 1e-10,
  small_matrix_value: 1e-12,
};

/** HiGHS refuses larger coefficients. */
const MAX_COEFFICIENT = 1e15;

/** A smaller value in the solver's units may be a rounding error of 0. */
const NOISE = 1e-10;

/**
 * @param {import('./scale.js').Scaling} scaling
 * @param {boolean} isStrict
 * @returns {Answer}
 */
export function runHighs({ scaled: { costs, constraints, integers }, rows, units }, isStrict) {
  const { modelStatus: status, variableType } = highs.constants;
  /** @type {Answer} */
  const failed = { status: 'failed', solutions: [], multipliers: [] };
  const coefficients = [...costs, ...constraints.flatMap(({ values }) => values)];
  if (coefficients.some((value) => Math.abs(value) >= MAX_COEFFICIENT)) return failed;
  return highs.withModel((model) => {
    model.options.set({ ...OPTIONS, ...(isStrict && STRICT_OPTIONS) });
    for (const [i, cost] of costs.entries()) {
      model.addVar(0, Infinity);
      model.changeColCost(i, cost);
    }
    for (const i of integers) model.changeColIntegrality(i, variableType.integer);
    try {
      for (const { indices, values, bound, isEquation } of constraints)
        model.addRow(isEquation ? bound : -Infinity, bound, { indices, values });
      const { modelStatus } = model.run();
      if ([status.infeasible, status.unbounded, status.unboundedOrInfeasible].some((one) => one === modelStatus))
        return { ...failed, status: /** @type {const} */ ('noOptimum') };
      if (modelStatus !== status.optimal) return failed;
    } catch (error) {
      // Other units may avoid the numerical trouble.
      if (error instanceof highs.errors.HighsError) return failed;
      throw error;
    }
    const { colValue, rowDual } = model.getSolution();
    const x = Array.from(colValue, (value) => Math.max(0, value));
    for (const i of integers) x[i] = Math.round(x[i]);
    return {
      status: /** @type {const} */ ('optimal'),
      solutions: withAndWithoutNoise(x).map((one) => one.map((value, i) => value * units[i])),
      multipliers: withAndWithoutNoise(Array.from(rowDual)).map((one) =>
        one.map((value, i) => (-value * rows[i + 1]) / rows[0]),
      ),
    };
  });
}

/** @param {number[]} vector */
function withAndWithoutNoise(vector) {
  const largest = vector.reduce((most, value) => Math.max(most, Math.abs(value)), 0);
  return [0, NOISE, NOISE * largest].map((limit) => vector.map((value) => (Math.abs(value) < limit ? 0 : value)));
}
