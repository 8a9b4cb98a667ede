/**
 * Selects the coordinates of a step: the longest columns of the gradient matrix, random columns with probabilities by
 * length, or uniformly random ones.
 */
import type { RandomStream } from '../../../api/random.ts';
import { randomPlaces, topKIndices } from '../../../training/index.ts';
import { selectionFlops } from '../../aggregators/shared/flops.ts';

export type Selection = 'topK' | 'sampled' | 'random';

/**
 * Writes the indices of the block in ascending order to `block`, as many as it has. `squares`: squared lengths of the
 * columns.
 */
export type SelectBlock = (squares: Float64Array, block: Int32Array) => void;

/** Operations of a selection. A key of `sampled` takes four. */
export const blockSelectionFlops = (selection: Selection, dimension: number): number =>
  ({ topK: selectionFlops(dimension), sampled: selectionFlops(dimension) + 4 * dimension, random: 0 })[selection];

/** `random` is not used if the longest columns are selected. */
export function createSelection(selection: Selection, dimension: number, random: RandomStream): SelectBlock {
  if (selection === 'random') return (_squares, block) => randomPlaces(random, dimension, block);
  const keys = new Float64Array(dimension);
  const scratch = new Float64Array(dimension);
  return (squares, block) => {
    if (selection === 'sampled') raceKeys(squares, random, keys);
    topKIndices(selection === 'sampled' ? keys : squares, scratch, block);
  };
}

/**
 * Replaces squared lengths s^2 by keys log(u) / s with uniform u. The columns with the k largest keys are a sample
 * without replacement, in which each draw has a probability proportional to the length (P. S. Efraimidis, P. G.
 * Spirakis, Weighted random sampling with a reservoir, Information Processing Letters 97, 2006). Columns of length 0
 * come last.
 */
function raceKeys(squares: Float64Array, random: RandomStream, keys: Float64Array): void {
  for (let j = 0; j < squares.length; j++) {
    const key = Math.log(1 - random.uniform()) / Math.sqrt(squares[j]);
    keys[j] = squares[j] > 0 ? key : Number.NEGATIVE_INFINITY;
  }
}
