/**
 * Places the vertices of a network in its usual layout, ranks first. `undefined` if there is none, so that forces are
 * needed.
 */

import type { NetworkPicture } from '../../../api/network-picture.ts';
import { neighboursOf } from './graph.ts';
import { placeGridSwitches } from './grid-switches.ts';
import { placeLevels } from './levels.ts';
import { settle } from './loose.ts';
import { placePlain } from './plain.ts';
import { circle, type Point } from './points.ts';
import { placeRouters } from './routers.ts';
import { placeStars } from './stars.ts';

type Drawn = Pick<NetworkPicture, 'nRanks' | 'nSwitches' | 'ends' | 'grid' | 'groups' | 'order'>;

/** `nodeOf`: the node of each rank, where the nodes have different numbers of ranks. */
export function placeNetwork({ order, ...network }: Drawn, nodeOf?: readonly number[]): readonly Point[] | undefined {
  if (!order) return placeInOrder(network, nodeOf);
  const placeOf: number[] = [];
  order.forEach((vertex, place) => {
    placeOf[vertex] = place;
  });
  const points = placeInOrder({ ...network, ends: network.ends.map((vertex) => placeOf[vertex]) });
  return points && placeOf.map((place) => points[place]);
}

/** The same with forces where needed, for drawings that cannot show the layout while it settles. */
export function settledLayout(network: Drawn): readonly Point[] {
  const usual = placeNetwork(network);
  if (usual) return usual;
  const forces = settle({ n: network.nRanks + network.nSwitches, ends: network.ends });
  while (forces.advance(10));
  return forces.points();
}

function placeInOrder(
  { nRanks, nSwitches, ends, grid, groups }: Drawn,
  nodeOf?: readonly number[],
): readonly Point[] | undefined {
  const n = nRanks + nSwitches;
  if (nSwitches === 0) return placePlain({ n, ends }, grid);
  const neighbours = neighboursOf({ n, ends });
  if (nSwitches === 1 && neighbours[nRanks].length === nRanks && ends.length === 2 * nRanks) {
    return [...circle(nRanks, 1), [0, 0]];
  }
  const levels = levelsOf(nRanks, neighbours);
  if (levels.some((level) => level < 0)) return undefined;
  const hasRankLinks = neighbours.slice(0, nRanks).some((near) => near.some((other) => other < nRanks));
  const isPlane = grid !== undefined && grid.dims.filter((side) => side > 1).length > 1;
  const inGrid = grid && (isPlane || hasRankLinks) && placePlain({ n: nRanks, ends: [] }, grid);
  if (inGrid) return placeGridSwitches(inGrid, neighbours, levels);
  if (hasRankLinks && !groups?.mesh) return undefined;
  const isLayered = neighbours.every((near, v) => v < nRanks || near.every((other) => levels[other] !== levels[v]));
  return isLayered
    ? placeLevels(nRanks, neighbours, levels, groups, nodeOf)
    : (placeStars(nRanks, neighbours) ?? placeRouters(nRanks, neighbours, ends, groups));
}

/** Distance of each vertex to the nearest rank; -1 if it is not connected to one. */
function levelsOf(nRanks: number, neighbours: readonly (readonly number[])[]): readonly number[] {
  const levels: number[] = neighbours.map((_, v) => (v < nRanks ? 0 : -1));
  let here = Array.from({ length: nRanks }, (_, rank) => rank);
  for (let level = 1; here.length > 0; level++) {
    const next: number[] = [];
    for (const v of here) {
      for (const near of neighbours[v]) {
        if (levels[near] >= 0) continue;
        levels[near] = level;
        next.push(near);
      }
    }
    here = next;
  }
  return levels;
}
