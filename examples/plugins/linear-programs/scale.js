// @ts-check
/**
 * Brings the numbers of a linear program close to 1. HiGHS has absolute tolerances near 1e-7 and drops coefficients up
 * to 1e-9, so it would solve another program if the units are bytes and seconds.
 */

/** @typedef {{ indices: number[], values: number[], bound: number, isEquation: boolean }} Constraint */
/** @typedef {{ costs: readonly number[], constraints: readonly Constraint[], integers: readonly number[] }} Program */
/** @typedef {{ row: number, column: number, size: number }} Entry */

/** A program whose numbers are all in this range needs no scaling. */
const WELL_SCALED = { min: 1e-4, max: 1e6 };
/** The solver cannot tell smaller numbers from 0 reliably. */
const MIN_SIZE = 1e-6;
const MAX_SIZE = 1e15;
const MAX_PASSES = 200;

/**
 * Returns an equivalent program, and the factors that turn its solution into a solution of `program`.
 * @param {Program} program
 * @returns {{ scaled: Program, units: readonly number[] }}
 */
export function scale(program) {
  const entries = entriesOf(program);
  const unchanged = { scaled: program, units: program.costs.map(() => 1) };
  if (isWellScaled(program)) return unchanged;

  const { rows, columns } = balance(entries, program.constraints.length + 1, program.costs.length + 1);
  if (entries.some(({ row, column, size }) => size * rows[row] * columns[column] < MIN_SIZE)) {
    // A huge bound that stands for infinity has this effect.
    if (entries.every(({ size }) => size >= MIN_SIZE)) return unchanged;
    throw new Error(
      'the numbers of the program differ too much in size for any choice of units; set negligible ones to 0',
    );
  }
  const units = columnsOf(program).map((column) => columns[column]);
  const costs = program.costs.map((cost, i) => cost * rows[0] * units[i]);
  const constraints = program.constraints.map((constraint, i) => ({
    ...constraint,
    values: constraint.values.map((value, k) => value * rows[i + 1] * units[constraint.indices[k]]),
    bound: constraint.bound * rows[i + 1],
  }));
  return { scaled: { ...program, costs, constraints }, units };
}

/** @param {Program} program */
export const isWellScaled = (program) =>
  entriesOf(program).every(({ size }) => size >= WELL_SCALED.min && size <= WELL_SCALED.max);

/**
 * Whether the solver accepts all coefficients as they are.
 * @param {Program} program
 */
export const isSolvableUnscaled = ({ constraints }) =>
  constraints.every(({ values }) => values.every((value) => Math.abs(value) >= MIN_SIZE && Math.abs(value) < MAX_SIZE));

/**
 * The column of each variable. Integers keep their unit, and so share column 0 with the bounds.
 * @param {Program} program
 */
function columnsOf({ costs, integers }) {
  const isInteger = new Set(integers);
  return costs.map((_, i) => (isInteger.has(i) ? 0 : i + 1));
}

/**
 * The finite nonzero numbers of a program as one matrix, with the costs in row 0 and the bounds in column 0.
 * @param {Program} program
 * @returns {Entry[]}
 */
function entriesOf(program) {
  const columns = columnsOf(program);
  const ofCosts = program.costs.map((cost, i) => ({ row: 0, column: columns[i], size: Math.abs(cost) }));
  const ofConstraints = program.constraints.flatMap(({ indices, values, bound }, i) => [
    { row: i + 1, column: 0, size: Math.abs(bound) },
    ...values.map((value, k) => ({ row: i + 1, column: columns[indices[k]], size: Math.abs(value) })),
  ]);
  return [...ofCosts, ...ofConstraints].filter(({ size }) => size > 0 && size < Infinity);
}

/**
 * Geometric scaling: divides rows and columns in turn by the geometric mean of their smallest and largest entry. The
 * factors are powers of two, which cause no rounding errors, and 1 for column 0.
 * @param {readonly Entry[]} entries
 * @param {number} nRows
 * @param {number} nColumns
 */
function balance(entries, nRows, nColumns) {
  const exponents = { row: Array(nRows).fill(0), column: Array(nColumns).fill(0) };

  /** @type {(axis: 'row' | 'column') => boolean} Returns whether it was nearly centered before. */
  const center = (axis) => {
    const ranges = exponents[axis].map(() => ({ min: Infinity, max: -Infinity }));
    for (const entry of entries) {
      const exponent = Math.log2(entry.size) + exponents.row[entry.row] + exponents.column[entry.column];
      const range = ranges[entry[axis]];
      range.min = Math.min(range.min, exponent);
      range.max = Math.max(range.max, exponent);
    }
    const shifts = ranges.map(({ min, max }) => (min <= max ? (min + max) / 2 : 0));
    exponents[axis] = exponents[axis].map((exponent, i) => exponent - shifts[i]);
    return shifts.every((shift) => Math.abs(shift) < 0.01);
  };

  for (let pass = 0; pass < MAX_PASSES; pass++) {
    center('row');
    if (center('column')) break;
  }
  const [ofBounds] = exponents.column;
  return {
    rows: exponents.row.map((exponent) => 2 ** Math.round(exponent + ofBounds)),
    columns: exponents.column.map((exponent) => 2 ** Math.round(exponent - ofBounds)),
  };
}
