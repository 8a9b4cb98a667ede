// @ts-check
/** The function `linprog`, which solves linear and mixed-integer programs with HiGHS. Its arguments follow SciPy. */
import { defineFunction, definePlugin } from 'syncline/plugin';
import { constraintsOf } from './constraints.js';
import { solve } from './solve.js';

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
    return solve({ costs: c, constraints, integers });
  },
});

export default definePlugin({ apiVersion: 1, functions: [linprog] });
