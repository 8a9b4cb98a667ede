/**
 * Operation counts that aggregators share. Sorts and selections have a fixed count, because their comparisons depend on
 * the implementation, which differs between sizes and devices.
 */

/** Comparisons of a sort of n values. */
export const sortFlops = (n: number): number => Math.ceil(n * Math.log2(n));

/** Comparisons that find the largest of n values: about 3 n for quickselect, and two passes that collect them. */
export const selectionFlops = (n: number): number => 5 * n;

/** For each column, a sort and the mean of the two middle values, or a cumulative sum of the weights. */
export const medianFlops = (nRows: number, dimension: number, isWeighted = false): number =>
  dimension * (sortFlops(nRows) + (isWeighted ? nRows : 2));

/** The squared distances between all pairs of rows. */
export const distanceFlops = (nRows: number, dimension: number): number => (3 * dimension * nRows * (nRows - 1)) / 2;

/** A sort of the distances of each row. */
export const neighborFlops = (nRows: number): number => nRows * sortFlops(nRows);
