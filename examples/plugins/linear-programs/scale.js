// @ts-check
/**
 * Brings the numbers of a linear program close to 1. HiGHS has absolute tolerances near 1e-7 and drops coefficients up
 * to 1e-9, so it would solve another program if the units are bytes and seconds.
 */

/** @typedef {{ indices: number[], values: number[], bound: number, isEquation: boolean }} Constraint */
/** @typedef {{ costs: readonly number[], constraints: readonly Constraint[], integers: readonly number[] }} Program */
/** @typedef {{ row: number, column: number, size: number }} Entry */
/** @typedef {(exponents: readonly number[]) => number} Middle */
/**
 * `rows` has the factors of the costs and of each constraint. `units` convert a solution back.
 * @typedef {{ scaled: Program, rows: readonly number[], units: readonly number[] }} Scaling
 */

/** A program whose numbers are all in this range needs no scaling. */
export const WELL_SCALED = { min: 1e-4, max: 1e6 };
/** A larger upper bound usually stands for "unlimited". */
const HUGE_BOUND = 1e12;
/** They lift a tiny cost above the solver's tolerance. */
const COST_FACTORS = [2 ** 12, 2 ** 28];
const MAX_PASSES = 200;

/**
 * Versions of a program for the solver, the most promising first. No single choice of units suits all programs, because
 * a negligible coefficient or a loose bound looks like a number in another unit.
 * @param {Program} program
 * @returns {Generator<Scaling>}
 */
export function* scalingsOf(program) {
  const relaxed = withoutBoundsAbove(program, () => HUGE_BOUND);
  for (const version of relaxed === program ? [program] : [relaxed, program]) {
    const entries = entriesOf(version);
    const unscaled = scale(version, [], midrange);
    if (isWellScaled(version)) yield unscaled;
    yield scale(version, entries, midrange);
    yield scale(version, entries, median);
    if (!isWellScaled(version)) yield unscaled;
    yield scale(version, entries, largest);
  }
  // Integers have the unit of the bounds.
  if (program.integers.length > 0) return;
  for (const entries of [[], entriesOf(relaxed)]) {
    const scaling = scale(relaxed, entries, median);
    for (const factor of COST_FACTORS) yield withLargerCosts(scaling, factor);
  }
  // These units suit the coefficients, and one bound: the smallest, a typical one, or the largest.
  const ofCoefficients = entriesOf(withZeroBounds(program));
  for (const middle of [midrange, median]) {
    const { rows } = scale(program, ofCoefficients, middle);
    const bounds = entriesOf(program).filter(({ column }) => column === 0);
    bounds.sort((a, b) => a.size * rows[a.row] - b.size * rows[b.row]);
    for (const index of new Set([0, Math.floor(bounds.length / 2), Math.max(0, bounds.length - 1)]))
      yield scale(program, [...ofCoefficients, ...bounds.slice(index, index + 1)], middle);
  }
}

/**
 * @param {Program} program
 * @param {readonly Entry[]} entries The numbers that decide the units.
 * @param {Middle} middle
 * @returns {Scaling}
 */
function scale(program, entries, middle) {
  const { rows, columns } = balance(entries, program, middle);
  const units = columnsOf(program).map((column) => columns[column]);
  const costs = program.costs.map((cost, i) => cost * rows[0] * units[i]);
  const constraints = program.constraints.map((constraint, i) => ({
    ...constraint,
    values: constraint.values.map((value, k) => value * rows[i + 1] * units[constraint.indices[k]]),
    bound: constraint.bound * rows[i + 1],
  }));
  return { scaled: { ...program, costs, constraints }, rows, units };
}

/** @param {Program} program */
export const isWellScaled = (program) =>
  entriesOf(program).every(({ size }) => size >= WELL_SCALED.min && size <= WELL_SCALED.max);

/** @type {(scaling: Scaling, factor: number) => Scaling} */
const withLargerCosts = ({ scaled, rows, units }, factor) => ({
  scaled: { ...scaled, costs: scaled.costs.map((cost) => cost * factor) },
  rows: rows.with(0, rows[0] * factor),
  units,
});

/**
 * Empties the inequalities whose bound exceeds the limit of their row. All rows keep their indices.
 * @type {(program: Program, limitOf: (row: number) => number) => Program}
 */
export function withoutBoundsAbove(program, limitOf) {
  const isAbove = program.constraints.map(({ bound, isEquation }, i) => !isEquation && bound > limitOf(i));
  if (!isAbove.includes(true)) return program;
  const empty = { indices: [], values: [], bound: 0, isEquation: false };
  return { ...program, constraints: program.constraints.map((one, i) => (isAbove[i] ? empty : one)) };
}

/**
 * Empties the inequalities whose bound is far above all bounds that `x = 0` violates, in the units of the coefficients.
 * @param {Program} program
 */
export function withoutLooseBounds(program) {
  const continuous = { ...program, integers: [] };
  const { scaled, rows } = scale(continuous, entriesOf(withZeroBounds(continuous)), median);
  const violation = scaled.constraints.reduce(
    (most, { bound, isEquation }) => Math.max(most, isEquation ? Math.abs(bound) : -bound),
    0,
  );
  return withoutBoundsAbove(program, (i) => (WELL_SCALED.max * violation) / rows[i + 1]);
}

/** @param {Program} program */
export const withZeroBounds = (program) => ({
  ...program,
  constraints: program.constraints.map((constraint) => ({ ...constraint, bound: 0 })),
});

/**
 * The largest factor by which a number differs from 1 in the best units.
 * @param {Program} program
 */
export function imbalanceOf(program) {
  const { scaled } = scale(program, entriesOf(program), midrange);
  return entriesOf(scaled).reduce((most, { size }) => Math.max(most, size, 1 / size), 1);
}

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

/** @type {Middle} */
const largest = (exponents) => exponents.reduce((a, b) => Math.max(a, b));

/** @type {Middle} */
const midrange = (exponents) => (exponents.reduce((a, b) => Math.min(a, b)) + largest(exponents)) / 2;

/** @type {Middle} Ignores outliers. Of two middle values it takes the larger, because the smaller may be negligible. */
const median = (exponents) => Float64Array.from(exponents).sort()[Math.floor(exponents.length / 2)];

/**
 * Geometric scaling: divides rows and columns in turn by the middle of their entries on a logarithmic scale. The
 * factors are powers of two, which cause no rounding errors, and 1 for column 0.
 * @param {readonly Entry[]} entries
 * @param {Program} program
 * @param {Middle} middle
 */
function balance(entries, { constraints, costs }, middle) {
  const exponents = { row: Array(constraints.length + 1).fill(0), column: Array(costs.length + 1).fill(0) };

  /** @type {(axis: 'row' | 'column') => boolean} Returns whether it was nearly centered before. */
  const center = (axis) => {
    /** @type {number[][]} */
    const lines = exponents[axis].map(() => []);
    for (const entry of entries)
      lines[entry[axis]].push(Math.log2(entry.size) + exponents.row[entry.row] + exponents.column[entry.column]);
    const shifts = lines.map((line) => (line.length > 0 ? middle(line) : 0));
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
