/** The network that a called algorithm sees: its ranks are numbered from 0, and the vertices between them are switches. */
import type { Grid, Groups, Network, NetworkShape } from '../../api/network.ts';
import { describeLinks } from '../../networks/arrange/arrange.ts';
import { buildNetwork } from '../../networks/build/network-builder.ts';
import { shapeOfAnyRanks } from '../../networks/jobs/placed-network.ts';
import { relayVertices } from './relay-vertices.ts';

export interface GroupNetwork {
  readonly network: Network;
  /** The caller's numbers of its switches and of its links. */
  readonly switches: readonly number[];
  readonly links: readonly number[];
}

/** With `keepsOrder`, a grid or nodes are only recognized in the order of `ranks`, so that the first stays the root. */
export function groupNetwork(whole: Network, ranks: readonly number[], keepsOrder: boolean): GroupNetwork {
  const { shape, from, to, outStart, outLinks, bandwidth, latency, linkClass, rated, reducers } = whole;
  const switches = relayVertices(whole, ranks);
  const numberOf = new Map([...ranks, ...switches].map((vertex, number) => [vertex, number]));
  const links = [...numberOf.keys()]
    .flatMap((vertex) => [...outLinks.subarray(outStart[vertex], outStart[vertex + 1])])
    .filter((link) => numberOf.has(to[link]))
    .sort((a, b) => a - b);
  if (ranks.length === shape.nRanks && ranks.every((rank, i) => rank === i)) return { network: whole, switches, links };
  const partShape = { ...shapeOfAnyRanks(shape, ranks.length), nSwitches: switches.length, nLinks: links.length };
  const built = buildNetwork(partShape, whole.interfaces, (add) => {
    for (const link of links)
      add(numberOf.get(from[link])!, numberOf.get(to[link])!, bandwidth[link], latency[link], linkClass?.[link]);
  });
  const canReduce = (vertex: number): number => (vertex < shape.nRanks ? 0 : (reducers?.[vertex - shape.nRanks] ?? 1));
  const part = {
    ...built,
    ...(rated && { rated: Float64Array.from(links, (link) => rated[link]) }),
    ...(shape.reduces && { reducers: Uint8Array.from(switches, canReduce) }),
  };
  return { network: withStructure(part, shape, ranks, keepsOrder), switches, links };
}

/** Adds the grid and the nodes that remain of the `whole` network. If the order of the ranks hides them, the links decide. */
function withStructure(part: Network, whole: NetworkShape, ranks: readonly number[], keepsOrder: boolean): Network {
  const isInOrder = whole.asWritten !== 'mixed';
  const grid = isInOrder && whole.grid && subgrid(whole.grid, ranks);
  const groups = isInOrder && whole.groups && nodesAmong(whole.groups, ranks);
  const isUnknown = !grid && (part.shape.nSwitches === 0 || (whole.groups && !groups));
  if (isUnknown && !keepsOrder) return describeLinks(part);
  return { ...part, shape: { ...part.shape, ...(grid && { grid }), ...(groups && { groups }) } };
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
