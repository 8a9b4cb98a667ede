// @ts-check
/** The function `linprog`, which solves linear and mixed-integer programs with HiGHS. Its arguments follow SciPy. */
import loadHighs from 'highs';
import { defineFunction, definePlugin } from 'syncline/plugin';

/** @typedef {readonly number[]} Vector */
/** @typedef {{ coefficients: Vector, lower: number, upper: number }} Constraint */

// A function must be synchronous, so the solver is loaded with the module.
const highs = await loadHighs();
// WebAssembly is compiled at its first use. Loading has a longer time limit than a call, so it includes a small program.
solve([-1, -1], [{ coefficients: [2, 3], lower: -Infinity, upper: 7 }], [0]);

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
  ],
  gives: ['real', 'numbers'],
  apply(c, aUb = [], bUb = [], aEq = [], bEq = [], integers = []) {
    if (c.length === 0 || !c.every(Number.isFinite)) throw new Error('expected at least one cost, all finite');
    checkShape('Ub', aUb, bUb, c.length);
    checkShape('Eq', aEq, bEq, c.length);
    const wrong = integers.find((index) => !(index in c));
    if (wrong !== undefined)
      throw new Error(`expected indices in 0 .. ${c.length - 1} in \`integers\`, found ${wrong}`);
    const constraints = [
      ...aUb.map((coefficients, i) => ({ coefficients, lower: -Infinity, upper: bUb[i] })),
      ...aEq.map((coefficients, i) => ({ coefficients, lower: bEq[i], upper: bEq[i] })),
    ];
    const solution = solve(c, constraints, integers);
    if (solution) return solution;
    // Presolving does not tell an unbounded program from an infeasible one, but without costs none is unbounded.
    const noCosts = c.map(() => 0);
    const isFeasible = solve(noCosts, constraints, integers) !== undefined;
    return [isFeasible ? -Infinity : Infinity, []];
  },
});

/**
 * @param {'Ub' | 'Eq'} suffix
 * @param {readonly Vector[]} matrix
 * @param {Vector} bounds
 * @param {number} nVariables
 */
function checkShape(suffix, matrix, bounds, nVariables) {
  if (matrix.length !== bounds.length)
    throw new Error(`expected ${matrix.length} items in \`b${suffix}\`, one for each row, found ${bounds.length}`);
  const row = matrix.find(({ length }) => length !== nVariables);
  if (row) throw new Error(`expected ${nVariables} items in each row of \`a${suffix}\`, found ${row.length}`);
}

/**
 * @param {Vector} costs
 * @param {readonly Constraint[]} constraints
 * @param {Vector} integers
 * @returns {[number, number[]] | undefined} `undefined` if the program is infeasible or unbounded.
 */
function solve(costs, constraints, integers) {
  const { modelStatus: status, variableType } = highs.constants;
  return highs.withModel((model) => {
    model.options.set({ output_flag: false, mip_rel_gap: 0, mip_abs_gap: 0 });
    for (const [i, cost] of costs.entries()) {
      model.addVar(0, Infinity);
      model.changeColCost(i, cost);
    }
    for (const i of integers) model.changeColIntegrality(i, variableType.integer);
    for (const { coefficients, lower, upper } of constraints) {
      const indices = [...coefficients.keys()].filter((i) => coefficients[i] !== 0);
      model.addRow(lower, upper, { indices, values: indices.map((i) => coefficients[i]) });
    }
    const { modelStatus } = model.run();
    if ([status.infeasible, status.unbounded, status.unboundedOrInfeasible].some((one) => one === modelStatus))
      return undefined;
    if (modelStatus !== status.optimal) throw new Error(`HiGHS ended with the status ${modelStatus}`);
    const x = Array.from(model.getSolution().colValue);
    for (const i of integers) x[i] = Math.round(x[i]);
    return [costs.reduce((sum, cost, i) => sum + cost * x[i], 0), x];
  });
}

export default definePlugin({ apiVersion: 1, functions: [linprog] });
