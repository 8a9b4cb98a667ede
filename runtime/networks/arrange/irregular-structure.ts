/** The structure of some ranks of a network that form neither equal nodes nor a grid, as after the loss of one rank. */
import type { Network, NetworkShape } from '../../api/network.ts';
import { linksFrom } from '../build/links-from.ts';
import { arranged, inverse } from './arrange.ts';
import { placedStructure } from './placed-structure.ts';

/** `ranks` are in the order of the job. The result adds to `placedStructure`. */
export function irregularStructure(
  whole: Network,
  ranks: readonly number[],
): Pick<NetworkShape, 'partialNodes' | 'isPartOfGrid'> {
  const { grid, groups, uneven, asWritten } = whole.shape;
  const regular = placedStructure(whole.shape, ranks);
  if (regular.grid) return {};
  if (grid && !(uneven && groups)) return { isPartOfGrid: true };
  if (!groups) return {};
  const places = arrangedPlaces(whole, ranks);
  const nodes = ranksByNode(places, groups.size);
  const isRegular = regular.groups?.size === ranks.length / nodes.length && regular.groups.rails === groups.rails;
  if (isRegular || nodes.length === 1 || nodes.length === ranks.length) return {};
  // A list that returns to a node asks for this order, unless the network itself is numbered like that.
  if (asWritten !== 'mixed' && nodes.flat().some((rank, i) => rank !== i)) return {};
  return {
    partialNodes: {
      ranks: nodes,
      ...(groups.rails && { railOf: places.map((place) => place % groups.size) }),
      ...(groups.rails && areRailsConnected(whole) && { areRailsConnected: true }),
      ...(groups.mesh && { mesh: true }),
    },
  };
}

/** The numbers of these ranks in the order for which the nodes and the grid of the network hold. */
export function arrangedPlaces(whole: Network, ranks: readonly number[]): readonly number[] {
  const { vertices } = arranged(whole);
  const placeOf = vertices && inverse(vertices);
  return placeOf ? ranks.map((rank) => placeOf[rank]) : ranks;
}

const knownConnected = new WeakMap<Network, boolean>();

/** Whether a port of rank 0 reaches all ranks through switches alone. */
function areRailsConnected(whole: Network): boolean {
  const { shape, to } = whole;
  const reachesAllRanks = (port: number): boolean => {
    const reached = new Set([to[port]]);
    let nRanks = 0;
    for (const vertex of reached) {
      if (vertex < shape.nRanks) nRanks++;
      else for (const link of linksFrom(whole, vertex)) reached.add(to[link]);
    }
    return nRanks === shape.nRanks;
  };
  const found = knownConnected.get(whole) ?? linksFrom(whole, 0).some(reachesAllRanks);
  knownConnected.set(whole, found);
  return found;
}

function ranksByNode(places: readonly number[], nodeSize: number): readonly (readonly number[])[] {
  const nodes = new Map<number, number[]>();
  for (const [rank, place] of places.entries()) {
    const node = Math.floor(place / nodeSize);
    const members = nodes.get(node) ?? [];
    members.push(rank);
    nodes.set(node, members);
  }
  return [...nodes.values()];
}
