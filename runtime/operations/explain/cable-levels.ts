/** Names the level of each cable, as operators of clusters do. */
import type { Network } from '../../api/network.ts';
import { addedPathsOf, withoutFallbackPaths } from '../../networks/jobs/fallback-paths.ts';
import { linkPlaces } from '../../networks/jobs/link-places.ts';
import type { CableLinks } from './cables.ts';

/** Each name is a noun whose plural ends in s. */
export function cableLevels(network: Network, cables: CableLinks): readonly string[] {
  const { from, to, shape } = network;
  const before = withoutFallbackPaths(network);
  const { isInside } = linkPlaces(before);
  const depths = depthsOf(network);
  const ofRanks = isInside.filter((_, link) => from[link] < shape.nRanks);
  // Ranks below one switch also count as a node, although they may be the hosts of a rack.
  const hasNics = ofRanks.includes(0) && ofRanks.includes(1) && !before.shape.grid;
  return cables.map(([link]) => {
    if (link >= isInside.length && addedPathsOf(network) === 'pcie') return 'PCIe cable';
    const lower = Math.min(depths[from[link]], depths[to[link]]);
    const isSideways = depths[from[link]] === depths[to[link]];
    if (hasNics && isInside[link]) return 'intra-node cable';
    if (lower === 0 && isSideways) return hasNics ? 'inter-node cable' : 'direct cable';
    if (lower === 0) return hasNics ? 'NIC cable' : 'host cable';
    if (isSideways) return 'inter-switch cable';
    return lower > 1 ? `level-${lower} uplink` : 'uplink';
  });
}

/** The number of links from the nearest rank to each vertex. */
function depthsOf({ shape: { nRanks, nSwitches }, to, outStart, outLinks }: Network): Int32Array {
  const depths = new Int32Array(nRanks + nSwitches).fill(-1, nRanks);
  const queue = Array.from({ length: nRanks }, (_, rank) => rank);
  for (const vertex of queue) {
    for (const link of outLinks.subarray(outStart[vertex], outStart[vertex + 1])) {
      if (depths[to[link]] >= 0) continue;
      depths[to[link]] = depths[vertex] + 1;
      queue.push(to[link]);
    }
  }
  return depths;
}
