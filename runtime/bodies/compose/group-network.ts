/** The network that a called algorithm sees: its ranks are numbered from 0, and all other vertices only forward. */
import type { Grid, Groups, Network } from '../../api/network.ts';
import { networkOfRanks } from '../../collectives/schedule/participants.ts';

/** Links keep their numbers. */
export function groupNetwork(network: Network, ranks: readonly number[]): Network {
  const { shape, rated } = network;
  if (ranks.length === shape.nRanks && ranks.every((rank, i) => rank === i)) return network;
  const part = networkOfRanks(network, ranks);
  const isInOrder = shape.asWritten !== 'mixed';
  const grid = isInOrder && shape.grid && subgrid(shape.grid, ranks);
  const groups = isInOrder && shape.groups && nodesAmong(shape.groups, ranks);
  return {
    ...part,
    ...(rated && { rated }),
    shape: { ...part.shape, ...(grid && { grid }), ...(groups && { groups }) },
  };
}

/** The grid of ranks that fill some dimensions in row-major order, such as a column or a plane. */
function subgrid(grid: Grid, ranks: readonly number[]): Grid | undefined {
  const dims: number[] = [];
  let expected = [ranks[0]];
  let stride = grid.dims.reduce((product, side) => product * side, 1);
  for (const side of grid.dims) {
    stride /= side;
    const coordinates = ranks.map((rank) => Math.floor(rank / stride) % side);
    if (new Set(coordinates).size === 1) continue;
    if (coordinates[0] !== 0) return undefined;
    dims.push(side);
    expected = expected.flatMap((first) => Array.from({ length: side }, (_, i) => first + i * stride));
  }
  return expected.join() === ranks.join() ? { ...grid, dims } : undefined;
}

/** Defined if the ranks are listed node by node, with equally many from each node. */
function nodesAmong(nodes: Groups, ranks: readonly number[]): Groups | undefined {
  const nodeAt = ranks.map((rank) => Math.floor(rank / nodes.size));
  const size = ranks.length / new Set(nodeAt).size;
  return Number.isInteger(size) && nodeAt.every((node, i) => node === nodeAt[i - (i % size)]) ? { size } : undefined;
}
