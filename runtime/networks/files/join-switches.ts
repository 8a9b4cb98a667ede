/**
 * Joins switches and cables among which a network spreads its messages: parallel cables become one with their total bandwidth, and so do switches
 * above the ones with ranks that share a switch below. In a fat-tree, each level of a pod is then one switch. Messages between ranks take the
 * first of several equal paths, which would leave the others idle.
 */
import type { Graph, GraphLink } from './graph.ts';

export function joinSwitches(graph: Graph): Graph {
  const joined = joinLevels(graph);
  const switches = [...new Set(joined.slice(graph.nRanks))].sort((a, b) => a - b);
  const vertices = new Map(switches.map((vertex, i) => [vertex, graph.nRanks + i]));
  const vertexOf = (vertex: number): number => vertices.get(joined[vertex]) ?? vertex;
  const links = new Map<string, GraphLink>();
  for (const link of graph.links) {
    const [from, to] = [vertexOf(link.from), vertexOf(link.to)];
    if (from === to) continue;
    const key = `${from} ${to}`;
    const known = links.get(key);
    const bandwidth = known?.bandwidth && link.bandwidth ? known.bandwidth + link.bandwidth : link.bandwidth;
    links.set(key, { ...(known ?? link), from, to, bandwidth });
  }
  // A switch with a management host stays apart. The first path must not be the one over it.
  const widestFirst = [...links.values()].sort((a, b) => (b.bandwidth ?? 0) - (a.bandwidth ?? 0));
  const isMerged = switches.length < graph.nSwitches || links.size < graph.links.length;
  const names = graph.names && { names: joinedNames(graph.names, joined) };
  return { ...graph, ...names, nSwitches: switches.length, links: widestFirst, ...(isMerged && { unmerged: graph }) };
}

/** `spine1 and 3 more` for four joined switches. */
function joinedNames(names: NonNullable<Graph['names']>, joined: Int32Array): Graph['names'] {
  const counts = new Map<number, number>();
  for (const first of joined) counts.set(first, (counts.get(first) ?? 0) + 1);
  return [...counts].map(([first, count]) =>
    names[first] && count > 1 ? `${names[first]} and ${count - 1} more` : names[first],
  );
}

/** For each vertex, the first one that it is joined with. */
function joinLevels({ nRanks, nSwitches, links }: Graph): Int32Array {
  const joined = Int32Array.from({ length: nRanks + nSwitches }, (_, vertex) => vertex);
  const first = (vertex: number): number => {
    let root = vertex;
    while (joined[root] !== root) root = joined[root];
    return root;
  };
  const levels = levelsOf(nRanks, nRanks + nSwitches, links);
  const highest = Math.max(0, ...levels);
  for (let level = 2; level <= highest; level++) {
    /** A switch of this level above each joined switch of the level below. */
    const above = new Map<number, number>();
    for (const { from, to } of links) {
      if (levels[from] !== level - 1 || levels[to] !== level) continue;
      const below = first(from);
      const [a, b] = [first(above.get(below) ?? to), first(to)];
      joined[Math.max(a, b)] = Math.min(a, b);
      above.set(below, Math.min(a, b));
    }
  }
  return joined.map(first);
}

/** The number of links from each vertex to the nearest rank. */
function levelsOf(nRanks: number, nVertices: number, links: readonly GraphLink[]): readonly number[] {
  const neighbours: number[][] = Array.from({ length: nVertices }, () => []);
  for (const { from, to } of links) neighbours[to].push(from);
  const levels = Array.from({ length: nVertices }, (_, vertex): number => (vertex < nRanks ? 0 : -1));
  const queue = levels.flatMap((level, vertex) => (level === 0 ? [vertex] : []));
  for (const vertex of queue) {
    for (const next of neighbours[vertex]) {
      if (levels[next] >= 0) continue;
      levels[next] = levels[vertex] + 1;
      queue.push(next);
    }
  }
  return levels;
}
