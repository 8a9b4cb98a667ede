/**
 * Derives the graph of workers from a network. Two workers are neighbours if a path of links and switches, without other ranks, connects
 * them in either direction. Parallel cables are one edge. All ranks at a switch are neighbours of each other. Where links lead one way, a
 * worker only receives from those that have a path to it.
 */
import type { Graph } from '../../../api/graph.ts';
import type { Finding } from '../../../api/issue.ts';
import type { Network } from '../../../api/network.ts';

/** Neighbours of all workers together: those of 8,192 ranks on a switch. Each takes about 40 B in a run. */
const MAX_NEIGHBOURS = 2 ** 26;
const N_SAMPLED_RANKS = 8;

/** Estimates the size of the graph from a few ranks, without building it. */
export function checkGraphSize(network: Network): Finding | undefined {
  const { nRanks } = network.shape;
  if (nRanks ** 2 <= MAX_NEIGHBOURS) return undefined;
  let degree = 0;
  for (let k = 0; k < N_SAMPLED_RANKS; k++) {
    const rank = Math.floor(((k + 0.5) * nRanks) / N_SAMPLED_RANKS);
    degree += (ranksBehind(network, rank).add(rank).size - 1) / N_SAMPLED_RANKS;
  }
  if (nRanks * degree <= MAX_NEIGHBOURS) return undefined;
  const [workers, found, limit] = [nRanks, degree, MAX_NEIGHBOURS / nRanks].map((n) =>
    Math.floor(n).toLocaleString('en'),
  );
  return {
    code: 'run/memory',
    message: `expected at most ${limit} neighbours for each of ${workers} workers, found ${found}, because all ranks behind a switch are neighbours; use fewer workers, or a network with direct links`,
  };
}

export function graphOf(network: Network): Graph {
  const { shape, to, outStart, outLinks } = network;
  const { nRanks } = shape;
  const keys: number[] = [];
  const arcs: number[] = [];
  const join = (rank: number, other: number): void => {
    if (other === rank) return;
    keys.push(Math.min(rank, other) * nRanks + Math.max(rank, other));
    if (shape.oneWay) arcs.push(other * nRanks + rank);
  };
  for (let rank = 0; rank < nRanks; rank++) {
    let seesSwitch = false;
    for (let k = outStart[rank]; k < outStart[rank + 1]; k++) {
      const next = to[outLinks[k]];
      if (next < nRanks) join(rank, next);
      else seesSwitch = true;
    }
    if (seesSwitch) for (const other of ranksBehind(network, rank)) join(rank, other);
  }
  const graph = graphOfKeys(nRanks, keys);
  return shape.oneWay ? { ...graph, ...sendersOf(nRanks, arcs) } : graph;
}

/**
 * From which nodes each one receives; `arcs` are `to * nNodes + from`. Averages keep the mean only if every node sends to as many others as
 * it receives from; on other networks, the ends of an edge exchange their values, whatever way its link leads.
 */
function sendersOf(
  nNodes: number,
  arcs: readonly number[],
): Pick<Graph, 'start' | 'neighbours' | 'isOneWay'> | Pick<Graph, 'directed'> {
  const sorted = Float64Array.from(new Set(arcs)).sort();
  const start = new Int32Array(nNodes + 1);
  const nSent = new Int32Array(nNodes);
  const neighbours = Int32Array.from(sorted, (arc) => arc % nNodes);
  for (const arc of sorted) start[Math.floor(arc / nNodes) + 1]++;
  for (const from of neighbours) nSent[from]++;
  const isBalanced = nSent.every((count, node) => count === start[node + 1]);
  for (let node = 0; node < nNodes; node++) start[node + 1] += start[node];
  return isBalanced ? { start, neighbours, isOneWay: true } : { directed: { start, neighbours } };
}

/** Edges in any order and direction, each once, without loops. */
export function createGraph(nNodes: number, edges: readonly (readonly [number, number])[]): Graph {
  return graphOfKeys(
    nNodes,
    edges.map(([a, b]) => Math.min(a, b) * nNodes + Math.max(a, b)),
  );
}

/** The key of an edge is `low * nNodes + high`, so that the order of keys is that of edges. Duplicates count once. */
function graphOfKeys(nNodes: number, keys: readonly number[]): Graph {
  const sorted = Float64Array.from(keys).sort();
  const ends = new Int32Array(2 * sorted.length);
  let nEdges = 0;
  for (let i = 0; i < sorted.length; i++) {
    if (i > 0 && sorted[i] === sorted[i - 1]) continue;
    const low = Math.floor(sorted[i] / nNodes);
    ends[2 * nEdges] = low;
    ends[2 * nEdges + 1] = sorted[i] - low * nNodes;
    nEdges++;
  }
  return joined(nNodes, ends.slice(0, 2 * nEdges));
}

/** `ends` must be sorted. */
function joined(nNodes: number, ends: Int32Array): Graph {
  const start = new Int32Array(nNodes + 1);
  for (let i = 0; i < ends.length; i++) start[ends[i] + 1]++;
  for (let v = 0; v < nNodes; v++) start[v + 1] += start[v];
  const neighbours = new Int32Array(ends.length);
  const next = start.slice(0, nNodes);
  // First the smaller neighbours of every node, then the larger ones. Both are ascending, and so are the lists.
  for (let i = 0; i < ends.length; i += 2) neighbours[next[ends[i + 1]]++] = ends[i];
  for (let i = 0; i < ends.length; i += 2) neighbours[next[ends[i]]++] = ends[i + 1];
  return { nNodes, nEdges: ends.length / 2, ends, start, neighbours };
}

/** The ranks that a rank reaches through switches, without passing other ranks. */
function ranksBehind({ shape, to, outStart, outLinks }: Network, rank: number): Set<number> {
  const found = new Set<number>();
  const switches = new Set<number>();
  const pending = [rank];
  for (let vertex = pending.pop(); vertex !== undefined; vertex = pending.pop()) {
    for (let k = outStart[vertex]; k < outStart[vertex + 1]; k++) {
      const next = to[outLinks[k]];
      if (next < shape.nRanks) found.add(next);
      else if (!switches.has(next)) {
        switches.add(next);
        pending.push(next);
      }
    }
  }
  return found;
}
