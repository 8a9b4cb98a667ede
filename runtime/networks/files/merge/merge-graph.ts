/**
 * Merges the switches and cables among which a network spreads its messages. Parallel cables become one with their total
 * bandwidth, and in a fat-tree, each level of a pod becomes one switch.
 */
import type { Merging, NetworkShape } from '../../../api/network.ts';
import { groupBy } from '../../../base/group-by.ts';
import type { Graph, GraphLink } from '../graph.ts';
import { compareSwitches } from './compare-switches.ts';
import { type SwitchSets, switchSets } from './switch-sets.ts';

export interface MergedGraph extends Pick<NetworkShape, 'mergedUplinks'> {
  readonly graph: Graph;
  /** Absent if nothing was merged. */
  readonly merging?: Merging;
  /** Per vertex of the given graph: its number in `graph`. Absent if no switches were merged. */
  readonly mergedVertices?: Int32Array;
}

/** What the reader of a format with merging returns. `topologyOfGraph` merges it again with the speed of the call. */
export const mergeable = (graph: Graph): Graph => ({ ...mergeGraph(graph).graph, unmerged: graph });

/** Switches stay apart if merging them would invent paths. Nothing is merged while a link has no bandwidth. */
export function mergeGraph(listed: Graph): MergedGraph {
  if (!hasAllSpeeds(listed)) return { graph: listed };
  const withTrunks = mergeCables(listed);
  const sets = switchSets(listed);
  const nMembers = new Map<number, number>();
  for (const set of sets.setOf) nMembers.set(set, (nMembers.get(set) ?? 0) + 1);
  const nSwitches = nMembers.size - listed.nRanks;
  if (nSwitches === listed.nSwitches) return withTrunks;
  const likeness = compareSwitches(listed.links, sets);
  if (likeness === 'different') return withTrunks;

  const numbers = new Map([...nMembers.keys()].map((set, vertex) => [set, vertex]));
  const mergedVertices = sets.setOf.map((set) => numbers.get(set)!);
  const names = [...nMembers].map(([set, count]) => {
    const name = listed.names?.[set];
    return name && count > 1 ? `${name} and ${count - 1} more` : name;
  });
  const links = summedLinks(listed.links, (vertex) => mergedVertices[vertex]);
  return {
    graph: { ...listed, ...(listed.names && { names }), nSwitches, links },
    merging: likeness === 'equal' ? 'equalSwitches' : 'unequalSwitches',
    mergedVertices,
    mergedUplinks: uplinksOfLeaves(withTrunks.graph.links, sets),
  };
}

/** Merges only parallel cables. */
export function mergeCables(listed: Graph): MergedGraph {
  if (!hasAllSpeeds(listed)) return { graph: listed };
  const links = summedLinks(listed.links, (vertex) => vertex);
  return { graph: { ...listed, links }, ...(links.length < listed.links.length && { merging: 'cables' }) };
}

const hasAllSpeeds = ({ links }: Graph): boolean => links.every(({ bandwidth }) => bandwidth);

function summedLinks(listed: readonly GraphLink[], vertexOf: (vertex: number) => number): readonly GraphLink[] {
  const links = new Map<string, GraphLink>();
  for (const link of listed) {
    const from = vertexOf(link.from);
    const to = vertexOf(link.to);
    if (from === to) continue;
    const key = `${from} ${to}`;
    const known = links.get(key);
    links.set(key, { ...(known ?? link), from, to, bandwidth: (known?.bandwidth ?? 0) + link.bandwidth! });
  }
  // A switch with a management host stays apart. The first path must not be the one over it.
  return [...links.values()].sort((a, b) => b.bandwidth! - a.bandwidth!);
}

function uplinksOfLeaves(links: readonly GraphLink[], { levels }: SwitchSets): NetworkShape['mergedUplinks'] {
  const uplinks = links.filter(({ from, to }) => levels[from] === 1 && levels[to] === 2);
  if (groupBy(uplinks, ({ from }) => from).size === uplinks.length) return undefined;
  return { fastest: uplinks.reduce((fastest, { bandwidth }) => Math.max(fastest, bandwidth!), 0) };
}
