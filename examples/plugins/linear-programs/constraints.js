// @ts-check
/** Reads the constraints of `linprog` from dense or sparse matrices. */

/** @typedef {readonly number[]} Vector */
/** @typedef {{ suffix: 'Ub' | 'Eq', matrix: readonly Vector[], bounds: Vector, nVariables: number }} Block */

/**
 * @param {Block} block
 * @param {boolean} isSparse
 * @returns {import('./scale.js').Constraint[]}
 */
export function constraintsOf(block, isSparse) {
  const { suffix, matrix, bounds } = block;
  if (!matrix.every((row) => row.every(Number.isFinite))) throw new Error(`expected finite numbers in \`a${suffix}\``);
  if (bounds.some(Number.isNaN)) throw new Error(`expected numbers in \`b${suffix}\`, found NaN`);
  return (isSparse ? sparseRows(block) : denseRows(block)).map((row, i) => {
    const nonzero = [...row.entries()].filter(([, value]) => value !== 0);
    return {
      indices: nonzero.map(([index]) => index),
      values: nonzero.map(([, value]) => value),
      bound: bounds[i],
      isEquation: suffix === 'Eq',
    };
  });
}

/** @param {Block} block */
function denseRows({ suffix, matrix, bounds, nVariables }) {
  if (matrix.length !== bounds.length)
    throw new Error(`expected ${matrix.length} items in \`b${suffix}\`, one for each row, found ${bounds.length}`);
  const row = matrix.find(({ length }) => length !== nVariables);
  if (row) throw new Error(`expected ${nVariables} items in each row of \`a${suffix}\`, found ${row.length}`);
  return matrix;
}

/**
 * Entries at the same place are added, as in SciPy's `coo_array`.
 * @param {Block} block
 */
function sparseRows({ suffix, matrix, bounds, nVariables }) {
  /** @type {Map<number, number>[]} */
  const rows = bounds.map(() => new Map());
  for (const entry of matrix) {
    const [row, column, value] = entry;
    if (entry.length !== 3 || !isIndex(row, rows.length) || !isIndex(column, nVariables)) {
      const expected = `\`[row, column, value]\` with a row below ${rows.length} and a column below ${nVariables}`;
      throw new Error(`expected ${expected} in \`a${suffix}\`, found [${entry.join(', ')}]`);
    }
    rows[row].set(column, (rows[row].get(column) ?? 0) + value);
  }
  return rows;
}

/** @type {(index: number, length: number) => boolean} */
const isIndex = (index, length) => Number.isInteger(index) && index >= 0 && index < length;
