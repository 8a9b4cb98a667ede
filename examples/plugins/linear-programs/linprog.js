// @ts-check
/** The function `linprog`, which solves linear and mixed-integer programs with HiGHS. Its arguments follow SciPy. */
import loadHighs from 'highs';
import { defineFunction, definePlugin } from 'syncline/plugin';
import { constraintsOf, meetsConstraints } from './constraints.js';
import { isSolvableUnscaled, isWellScaled, scale } from './scale.js';

// A function must be synchronous, so the solver is loaded with the module.
const highs = await loadHighs();

export const linprog = defineFunction({
  name: 'linprog',
  doc:
    'Minimizes `dot(c, x)` subject to `aUb x <= bUb`, `aEq x == bEq` and `x >= 0`, and returns `(optimum, x)`. ' +
    'The optimum is infinite for an infeasible program and minus infinity for an unbounded one; `x` is then empty.',
  params: [
    { name: 'c', takes: 'numbers', doc: 'The cost of each variable.' },
    { name: 'aUb', takes: 'matrix', optional: true, doc: 'The coefficients of each inequality.' },
    { name: 'bUb', takes: 'numbers', optional: true, doc: 'The upper bound of each inequality.' },
    { name: 'aEq', takes: 'matrix', optional: true, doc: 'The coefficients of each equation.' },
    { name: 'bEq', takes: 'numbers', optional: true, doc: 'The right-hand side of each equation.' },
    { name: 'integers', takes: 'numbers', optional: true, doc: 'The indices of the variables that must be integers.' },
    {
      name: 'sparse',
      takes: 'boolean',
      optional: true,
      doc: 'Whether `aUb` and `aEq` list their nonzero entries as `[row, column, value]`.',
    },
  ],
  gives: ['real', 'numbers'],
  apply(c, aUb = [], bUb = [], aEq = [], bEq = [], integers = [], sparse = false) {
    if (c.length === 0 || !c.every(Number.isFinite)) throw new Error('expected at least one cost, all finite');
    const wrong = integers.find((index) => !(index in c));
    if (wrong !== undefined)
      throw new Error(`expected indices in 0 .. ${c.length - 1} in \`integers\`, found ${wrong}`);
    const constraints = [
      ...constraintsOf({ suffix: 'Ub', matrix: aUb, bounds: bUb, nVariables: c.length }, sparse),
      ...constraintsOf({ suffix: 'Eq', matrix: aEq, bounds: bEq, nVariables: c.length }, sparse),
    ];
    const program = { costs: c, constraints, integers };
    const { scaled, units } = scale(program);
    const isStrict = integers.length > 0 && !isWellScaled(program);
    const solutions = [solve(scaled, isStrict)?.map((value, i) => value * units[i])];
    // Scaling can push the bound of an integer below the solver's tolerance, as in `x <= 1e9 y`.
    if (isStrict && scaled !== program && isSolvableUnscaled(program)) solutions.push(solve(program, isStrict));
    const found = solutions.filter((x) => x !== undefined);
    /** @param {readonly number[]} x */
    const costOf = (x) => c.reduce((sum, cost, i) => sum + cost * x[i], 0);
    const [best] = found
      .filter((x) => !isStrict || meetsConstraints(x, program, units))
      .sort((a, b) => costOf(a) - costOf(b));
    if (best) return [costOf(best), best];
    if (found.length > 0)
      throw new Error(
        'the solution violates a constraint once its integers are rounded; give them smaller coefficients',
      );
    // Presolving does not tell an unbounded program from an infeasible one, but without costs none is unbounded.
    const isFeasible = solve({ ...scaled, costs: c.map(() => 0) }, isStrict) !== undefined;
    return [isFeasible ? -Infinity : Infinity, []];
  },
});

/**
 * @param {import('./scale.js').Program} program
 * @param {boolean} isStrict
 * @returns {number[] | undefined} `undefined` if the program is infeasible or unbounded.
 */
function solve({ costs, constraints, integers }, isStrict) {
  const { modelStatus: status, variableType } = highs.constants;
  return highs.withModel((model) => {
    // By default, bounds from 1e20 on count as infinite.
    model.options.set({ output_flag: false, mip_rel_gap: 0, mip_abs_gap: 0, infinite_bound: Number.MAX_VALUE });
    // By default, 1e-6 counts as the integer 0, which `x <= 1e7 y` turns into a large error.
    if (isStrict) model.options.set({ mip_feasibility_tolerance: 1e-9 });
    for (const [i, cost] of costs.entries()) {
      model.addVar(0, Infinity);
      model.changeColCost(i, cost);
    }
    for (const i of integers) model.changeColIntegrality(i, variableType.integer);
    for (const { indices, values, bound, isEquation } of constraints) {
      const { warnings } = model.addRow(isEquation ? bound : -Infinity, bound, { indices, values });
      if (warnings.length > 0) throw new Error(`HiGHS has not accepted a constraint as it is: ${warnings.join('; ')}`);
    }
    const { modelStatus } = model.run();
    if ([status.infeasible, status.unbounded, status.unboundedOrInfeasible].some((one) => one === modelStatus))
      return undefined;
    if (modelStatus !== status.optimal) throw new Error(`HiGHS ended with the status ${modelStatus}`);
    const x = Array.from(model.getSolution().colValue);
    for (const i of integers) x[i] = Math.round(x[i]);
    return x;
  });
}

export default definePlugin({ apiVersion: 1, functions: [linprog] });
