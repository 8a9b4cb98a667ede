/** Finds the vertices that connect a group of ranks. Concurrent groups then do not plan with each other's links. */
import type { Network } from '../../api/network.ts';
import { linksFrom } from '../../networks/build/links-from.ts';

/**
 * The other vertices on the shortest paths between `ranks`, in ascending order. They include other ranks only if
 * switches do not connect the group. A group of all ranks has all switches.
 */
export function relayVertices(network: Network, ranks: readonly number[]): number[] {
  const { nRanks, nSwitches } = network.shape;
  if (ranks.length === nRanks) return Array.from({ length: nSwitches }, (_, i) => nRanks + i);
  const members = new Set(ranks);
  const used =
    onShortestPaths(network, members, (vertex) => vertex >= nRanks || members.has(vertex)) ??
    onShortestPaths(network, members, () => true) ??
    [];
  return [...used].filter((vertex) => !members.has(vertex)).sort((a, b) => a - b);
}

/** `undefined` if the allowed vertices do not connect the members. */
function onShortestPaths(
  network: Network,
  members: ReadonlySet<number>,
  isAllowed: (vertex: number) => boolean,
): Set<number> | undefined {
  const { to, outStart } = network;
  const used = new Set<number>();
  const distance = new Int32Array(outStart.length - 1);
  for (const source of members) {
    distance.fill(-1);
    distance[source] = 0;
    const queue = [source];
    let nMissing = members.size - 1;
    for (let i = 0; i < queue.length && nMissing > 0; i++) {
      for (const link of linksFrom(network, queue[i])) {
        const head = to[link];
        if (distance[head] >= 0 || !isAllowed(head)) continue;
        distance[head] = distance[queue[i]] + 1;
        queue.push(head);
        if (members.has(head)) nMissing--;
      }
    }
    if (nMissing > 0) return undefined;
    // From the farthest vertex back, discard those that lead to no member.
    for (const vertex of queue.reverse()) {
      const next = distance[vertex] + 1;
      if (members.has(vertex) || linksFrom(network, vertex).some((link) => distance[to[link]] === next))
        used.add(vertex);
      else distance[vertex] = -1;
    }
  }
  return used;
}
