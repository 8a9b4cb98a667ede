/**
 * Merges the switches and cables among which a network spreads its messages. Parallel cables become one with their total
 * bandwidth and their largest latency, and in a fat-tree, each level of a pod becomes one switch.
 */
import type { Merging, NetworkShape } from '../../../api/network.ts';
import { groupBy } from '../../../base/group-by.ts';
import type { Graph, GraphLink } from '../graph.ts';
import { compareSwitches } from './compare-switches.ts';
import { type SwitchSets, switchSets } from './switch-sets.ts';

/** s: 10 µs, with a margin for rounding. Parallel cables whose latencies differ by more stay apart. */
const MAX_LATENCY_GAP = 10e-6 * (1 + 1e-9);

export interface MergedGraph extends Pick<NetworkShape, 'mergedUplinks'> {
  readonly graph: Graph;
  /** Absent if nothing was merged. */
  readonly merging?: Merging;
  /** Per vertex of the given graph: its number if the switches are merged. Absent if none have equivalent paths. */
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
  // Latencies do not change the numbers by which users name switches.
  if (bundlesOf(listed.links, (vertex) => mergedVertices[vertex]).some(mixesLatencies))
    return { ...withTrunks, mergedVertices };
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

/** The links between each two different vertices, with the numbers of `vertexOf`. */
function bundlesOf(listed: readonly GraphLink[], vertexOf: (vertex: number) => number): readonly GraphLink[][] {
  const between = listed.filter(({ from, to }) => vertexOf(from) !== vertexOf(to));
  const nVertices = listed.reduce((most, { from, to }) => Math.max(most, from + 1, to + 1), 0);
  return [...groupBy(between, ({ from, to }) => vertexOf(from) * nVertices + vertexOf(to)).values()];
}

const latencyOf = ({ latency = 0 }: GraphLink): number => latency;

/** Splits parallel links into those that act as one, each in ascending order of latency. */
function byLatency(bundle: readonly GraphLink[]): readonly GraphLink[][] {
  const groups: GraphLink[][] = [];
  for (const link of bundle.toSorted((a, b) => latencyOf(a) - latencyOf(b))) {
    const last = groups.at(-1);
    if (last && latencyOf(link) - latencyOf(last[0]) <= MAX_LATENCY_GAP) last.push(link);
    else groups.push([link]);
  }
  return groups;
}

/** Whether a merged switch would join cables that must stay apart. Messages could then combine the short ones of different switches. */
const mixesLatencies = (bundle: readonly GraphLink[]): boolean =>
  bundle.some(({ from, to }) => from !== bundle[0].from || to !== bundle[0].to) && byLatency(bundle).length > 1;

function summedLinks(listed: readonly GraphLink[], vertexOf: (vertex: number) => number): readonly GraphLink[] {
  const links = bundlesOf(listed, vertexOf)
    .flatMap(byLatency)
    .map((group) => ({
      ...group.at(-1)!,
      from: vertexOf(group[0].from),
      to: vertexOf(group[0].to),
      bandwidth: group.reduce((sum, { bandwidth }) => sum + bandwidth!, 0),
    }));
  // A switch with a management host stays apart. The first path must not be the one over it.
  return links.sort((a, b) => b.bandwidth - a.bandwidth);
}

function uplinksOfLeaves(links: readonly GraphLink[], { levels }: SwitchSets): NetworkShape['mergedUplinks'] {
  const uplinks = links.filter(({ from, to }) => levels[from] === 1 && levels[to] === 2);
  if (groupBy(uplinks, ({ from }) => from).size === uplinks.length) return undefined;
  return { fastest: uplinks.reduce((fastest, { bandwidth }) => Math.max(fastest, bandwidth!), 0) };
}
