/**
 * Assigns two colours to the edges of two trees, so that each rank has at most one edge per colour to a parent, and at most one per colour
 * to a child, counted over both trees. If colours alternate between steps, a rank then sends and receives once per step. This is possible
 * because every rank has at most two edges of each type (Sanders, Speck and Träff, section 3.1).
 */

/**
 * Per tree and rank: the colour of the edge to its parent, 0 or 1; -1 for the roots, whose `parents` are -1 too. If both are possible, the
 * edge to the root of the first tree has colour 1, and that of the second tree colour 0. The trees then end in alternating steps, and no
 * step is empty (tested for up to 600 ranks).
 */
export function edgeColours(parents: readonly [Int32Array, Int32Array]): readonly [Int8Array, Int8Array] {
  const nRanks = parents[0].length;
  const colours: [Int8Array, Int8Array] = [new Int8Array(nRanks).fill(-1), new Int8Array(nRanks).fill(-1)];
  const siblingOf = siblings(parents);
  /** Coloured edges whose neighbours have not been visited, as `tree * nRanks + rank`. */
  const open: number[] = [];
  for (const tree of [0, 1] as const) {
    const root = parents[tree].indexOf(-1);
    const child = parents[tree].indexOf(root);
    if (child >= 0) colourFrom(tree, child, 1 - tree);
  }
  for (const tree of [0, 1] as const) {
    for (let rank = 0; rank < nRanks; rank++) {
      if (parents[tree][rank] >= 0) colourFrom(tree, rank, 0);
    }
  }
  return colours;

  /**
   * Edges with the same sender must have different colours, and so must edges with the same receiver. These pairs form paths and cycles of
   * even length. Colours one of them in both directions, unless it is coloured already.
   */
  function colourFrom(tree: number, rank: number, first: number): void {
    paint(tree, rank, first);
    for (let edge = open.pop(); edge !== undefined; edge = open.pop()) {
      const t = edge < nRanks ? 0 : 1;
      const r = edge - t * nRanks;
      const other = 1 - colours[t][r];
      if (parents[1 - t][r] >= 0) paint(1 - t, r, other);
      const sibling = siblingOf[edge];
      if (sibling >= nRanks) paint(1, sibling - nRanks, other);
      else if (sibling >= 0) paint(0, sibling, other);
    }
  }

  function paint(tree: number, rank: number, colour: number): void {
    if (colours[tree][rank] >= 0) return;
    colours[tree][rank] = colour;
    open.push(tree * nRanks + rank);
  }
}

/** For edge `tree * nRanks + rank`: the other edge to the same parent, in either tree; -1 if there is none. */
function siblings(parents: readonly [Int32Array, Int32Array]): Int32Array {
  const nRanks = parents[0].length;
  const sibling = new Int32Array(2 * nRanks).fill(-1);
  const firstInto = new Int32Array(nRanks).fill(-1);
  parents.forEach((parent, tree) => {
    for (let rank = 0; rank < nRanks; rank++) {
      const up = parent[rank];
      if (up < 0) continue;
      const edge = tree * nRanks + rank;
      const first = firstInto[up];
      if (first < 0) firstInto[up] = edge;
      else {
        sibling[edge] = first;
        sibling[first] = edge;
      }
    }
  });
  return sibling;
}
