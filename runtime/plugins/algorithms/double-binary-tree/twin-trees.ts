/**
 * The two binary trees of NCCL's double binary tree, and the step in which each rank sends to its parent. Inner nodes of one tree are
 * leaves of the other, so that all ranks have about the same load.
 */
import { edgeColours } from './edge-colours.ts';

/** One tree, with numbers per rank. */
export interface Tree {
  /** -1 at the root. */
  readonly parent: Int32Array;
  /** The step in which the rank sends its first chunk, after it has received that of its children; -1 at the root. */
  readonly firstStep: Int32Array;
}

/**
 * The first tree is ordered by rank numbers: a rank whose number ends with h zero bits has height h, odd ranks are leaves, and the root is
 * rank 0 above the largest power of two. The second tree is its mirror image (rank r takes the place of n-1-r) for even n, and is shifted
 * by one rank for odd n.
 *
 * Each rank sends in the earliest step after all of its children whose parity equals the colour of its edge. In each step, a rank then
 * sends at most one chunk and receives at most one, counted over both trees. The next chunk follows two steps later.
 */
export function twinTrees(nRanks: number): readonly [Tree, Tree] {
  const inOrder = new Int32Array(nRanks).map((_, rank) => parentOf(rank, nRanks));
  const renumber = (rank: number) => (nRanks % 2 === 0 ? nRanks - 1 - rank : (rank + 1) % nRanks);
  const second = new Int32Array(nRanks);
  for (let rank = 0; rank < nRanks; rank++) second[renumber(rank)] = inOrder[rank] < 0 ? -1 : renumber(inOrder[rank]);

  const [first, other] = edgeColours([inOrder, second]);
  return [
    { parent: inOrder, firstStep: firstSteps(inOrder, first, (rank) => rank) },
    { parent: second, firstStep: firstSteps(second, other, renumber) },
  ];
}

/** Clears the lowest set bit and sets the next higher one. If the result is too large, only clears the bit. */
function parentOf(rank: number, nRanks: number): number {
  if (rank === 0) return -1;
  const lowest = rank & -rank;
  const above = (rank ^ lowest) | (2 * lowest);
  return above < nRanks ? above : rank ^ lowest;
}

/** `rankAt`: the rank at each position of the tree, in order of positions. */
function firstSteps(parent: Int32Array, colour: Int8Array, rankAt: (place: number) => number): Int32Array {
  const nRanks = parent.length;
  const steps = new Int32Array(nRanks).fill(-1);
  const earliest = new Int32Array(nRanks);
  // By height: the position of a child ends with fewer zero bits than that of its parent.
  for (let unit = 1; unit < nRanks; unit *= 2) {
    for (let place = unit; place < nRanks; place += 2 * unit) {
      const rank = rankAt(place);
      const up = parent[rank];
      steps[rank] = earliest[rank] + ((earliest[rank] + colour[rank]) % 2);
      earliest[up] = Math.max(earliest[up], steps[rank] + 1);
    }
  }
  return steps;
}
