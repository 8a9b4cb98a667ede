/**
 * The error memory of BGMD. A step works on the matrix whose rows are `rate` times a worker's gradient plus the memory;
 * the columns outside the block become the next memory.
 */
import { createColumnMedians } from '../../../training/index.ts';
import { medianFlops } from '../../aggregators/shared/flops.ts';

export type MemoryKind = 'mean' | 'own' | 'median' | 'none';

export interface Memory {
  /** One row that all workers share, or one row per worker. */
  readonly values: Float64Array;
  /** Operations of `add` and `take`. */
  flops(blockSize: number): number;
  /** Starts a step: writes the squared norm of each column of the matrix to `squares`. */
  add(gradients: Float64Array, rate: number, squares: Float64Array): void;
  /** Ends the step: writes the columns of the block to `out` (workers x block size), and keeps the others. */
  take(gradients: Float64Array, rate: number, block: Int32Array, out: Float64Array): void;
}

export function createMemory(kind: MemoryKind, nRows: number, dimension: number): Memory {
  return kind === 'own' ? createOwnMemory(nRows, dimension) : createSharedMemory(kind, nRows, dimension);
}

/** The memory is the matrix itself, with zeros in the last block. */
function createOwnMemory(nRows: number, dimension: number): Memory {
  const values = new Float64Array(nRows * dimension);
  return {
    values,
    flops: () => 4 * values.length,
    add(gradients, rate, squares) {
      squares.fill(0);
      for (let at = 0; at < values.length; at += dimension) {
        for (let j = 0; j < dimension; j++) {
          const value = rate * gradients[at + j] + values[at + j];
          values[at + j] = value;
          squares[j] += value * value;
        }
      }
      for (let j = 0; j < dimension; j++) squares[j] = infinityIfNaN(squares[j]);
    },
    take(_gradients, _rate, block, out) {
      for (let at = 0, to = 0; at < values.length; at += dimension, to += block.length) {
        for (let i = 0; i < block.length; i++) {
          out[to + i] = values[at + block[i]];
          values[at + block[i]] = 0;
        }
      }
    },
  };
}

/**
 * The speed is limited by memory access, so the matrix is not stored. The median is taken from the gradients, because
 * scaling and shifting a column do not change its order.
 */
function createSharedMemory(kind: Exclude<MemoryKind, 'own'>, nRows: number, dimension: number): Memory {
  const values = new Float64Array(dimension);
  const next = new Float64Array(dimension);
  const medians = createColumnMedians(nRows);
  const nextFlops = { mean: dimension, median: medianFlops(nRows, dimension) + 2 * dimension, none: 0 }[kind];
  return {
    values,
    flops: (blockSize) => nRows * (5 * dimension + 2 * blockSize) + nextFlops,
    add(gradients, rate, squares) {
      squareColumns(gradients, values, rate, squares, next);
      if (kind === 'mean') for (let j = 0; j < dimension; j++) next[j] /= nRows;
      if (kind === 'none') next.fill(0);
      if (kind === 'median') {
        medians(gradients, next);
        for (let j = 0; j < dimension; j++) next[j] = rate * next[j] + values[j];
      }
    },
    take(gradients, rate, block, out) {
      for (let at = 0, to = 0; at < gradients.length; at += dimension, to += block.length) {
        for (let i = 0; i < block.length; i++) out[to + i] = rate * gradients[at + block[i]] + values[block[i]];
      }
      values.set(next);
      for (let i = 0; i < block.length; i++) values[block[i]] = 0;
    },
  };
}

/** One column after the other, with squared norm and sum in local variables. */
function squareColumns(
  gradients: Float64Array,
  memory: Float64Array,
  rate: number,
  squares: Float64Array,
  sums: Float64Array,
): void {
  const n = memory.length;
  for (let j = 0; j < n; j++) {
    const m = memory[j];
    let square = 0;
    let sum = 0;
    for (let at = j; at < gradients.length; at += n) {
      const value = rate * gradients[at] + m;
      square += value * value;
      sum += value;
    }
    squares[j] = infinityIfNaN(square);
    sums[j] = sum;
  }
}

/** Columns with NaN or overflow are selected first, so that the run ends as diverged. */
function infinityIfNaN(square: number): number {
  return Number.isNaN(square) ? Number.POSITIVE_INFINITY : square;
}
