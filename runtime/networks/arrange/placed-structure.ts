/** The nodes and the grid that remain of a network if a job uses only some of its ranks. */
import type { Grid, Groups, NetworkShape } from '../../api/network.ts';

/** `ranks` are in the order of the job. */
export function placedStructure(
  { groups, grid, asWritten }: NetworkShape,
  ranks: readonly number[],
): Pick<NetworkShape, 'groups' | 'grid'> {
  if (asWritten === 'mixed') return groups ? { groups: { size: 1 } } : {};
  const box = grid && subgridOf(grid, ranks);
  return { ...(groups && { groups: nodesOf(groups, ranks) }), ...(box && { grid: box }) };
}

/** The runs of ranks in the same node, if they are equally long and no node has two. */
function nodesOf(nodes: Groups, ranks: readonly number[]): Groups {
  const nodeOf = ranks.map((rank) => Math.floor(rank / nodes.size));
  const size = ranks.length / new Set(nodeOf).size;
  if (!Number.isInteger(size) || nodeOf.some((node, i) => node !== nodeOf[i - (i % size)])) return { size: 1 };
  const isAligned = ranks.every((rank, i) => rank % nodes.size === ranks[i % size] % nodes.size);
  const hasRails = nodes.rails && isAligned && size < ranks.length;
  return { size, ...(hasRails && { rails: true }), ...(hasRails && nodes.mesh && size > 2 && { mesh: true }) };
}

/** The grid of ranks that fill a line or a box, in ascending order. */
function subgridOf({ dims, wrap }: Grid, ranks: readonly number[]): Grid | undefined {
  if (ranks.some((rank, i) => rank < ranks[i - 1])) return undefined;
  let stride = dims.reduce((a, b) => a * b, 1);
  const extents = dims.map((side) => {
    stride /= side;
    const used = [...new Set(ranks.map((rank) => Math.floor(rank / stride) % side))];
    return Math.max(...used) - Math.min(...used) + 1;
  });
  const sides = extents.filter((extent) => extent > 1);
  if (sides.length === 0 || sides.reduce((a, b) => a * b) !== ranks.length) return undefined;
  return { dims: sides, wrap: wrap && extents.every((extent, d) => extent === 1 || extent === dims[d]), routed: true };
}
