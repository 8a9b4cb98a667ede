/**
 * Shortest paths that use equally short and equally fast alternatives evenly for any numbering of ranks. Among the messages to one destination that pass a vertex, the
 * alternatives are assigned in turn, nearest source first, then by rank. The ranks of a rail therefore use all of its spine switches evenly. On a
 * fat-tree whose ranks are numbered leaf by leaf, the paths equal those of `spread-path.ts` with the rank of the source. A rank with cables to several planes, or
 * with parallel cables to its switch, distributes its destinations over them.
 */
import type { Network } from '../../api/network.ts';
import { linksFrom } from '../build/links-from.ts';
import type { Router } from './routing.ts';
import { hopsTo, type LinksInto, linksInto } from './spread-path.ts';
import { switchDimensions } from './switch-dimensions.ts';

/** Paths of all ranks to one vertex: those of rank r are `links[start[r] .. start[r+1]-1]`. */
interface PathsTo {
  readonly goal: number;
  readonly into: LinksInto;
  readonly hops: Int32Array;
  /** B/s of the fastest path from each vertex, if links differ in speed. */
  readonly speeds?: Float64Array;
  /** Computed for the second source, because in many schedules each rank receives from one other rank only. */
  all?: { readonly start: Int32Array; readonly links: Int32Array };
}

export function createTurnSearch(network: Network): Router {
  const { from, shape } = network;
  const into = linksInto(network);
  const known = new Map<number, PathsTo>();

  return (src, dst) => {
    if (src === dst) return new Int32Array(0);
    const last = lastLinks(network, into, dst);
    // All ranks at one switch have the same paths up to that switch.
    const goal = last.length > 0 ? from[last[0]] : dst;
    const toGoal = pathTo(src, goal);
    if (!toGoal) throw new Error(`expected a path from rank ${src} to rank ${dst}, found none`);
    const path = last.length > 0 ? Int32Array.of(...toGoal, last[src % last.length]) : toGoal;
    return withLaneFor(network, path, dst);
  };

  function pathTo(src: number, goal: number): Int32Array | undefined {
    const before = known.get(goal);
    const paths = before ?? pathsTo(network, into, goal);
    if (!before) known.set(goal, paths);
    const { hops } = paths;
    if (hops[src] < 0) return undefined;
    if (src >= shape.nRanks) return walk(network, paths, [], src);
    if (!before) {
      const taken: Ways[] = [];
      for (const rank of nearestFirst(hops, shape.nRanks)) {
        const path = walk(network, paths, taken, rank);
        if (rank === src) return path;
      }
    }
    paths.all ??= allPaths(network, paths);
    const { start, links } = paths.all;
    return links.subarray(start[src], start[src + 1]);
  }
}

/** Spreads the destinations of a source evenly over `n` ports, and the sources of a destination or of a shift too. */
export const portFor = (src: number, dst: number, n: number): number => (src + dst + Math.floor(src / n)) % n;

/** Replaces the first link by one of the parallel ones, because the ranks of a switch share the paths to that switch. */
function withLaneFor(network: Network, path: Int32Array, dst: number): Int32Array {
  const { shape, from, to, outStart, outLinks, rated = network.bandwidth } = network;
  const [first] = path;
  const src = from[first];
  if (src >= shape.nRanks || to[first] < shape.nRanks || outStart[src + 1] - outStart[src] === 1) return path;
  const lanes = outLinks
    .subarray(outStart[src], outStart[src + 1])
    .filter((link) => to[link] === to[first] && rated[link] === rated[first]);
  return lanes.length > 1 ? path.with(0, lanes[portFor(src, dst, lanes.length)]) : path;
}

function pathsTo(network: Network, into: LinksInto, goal: number): PathsTo {
  const hops = hopsTo(network, into, goal);
  return network.shape.uneven
    ? { goal, into, hops, speeds: speedsTo(network, into, hops, goal) }
    : { goal, into, hops };
}

/** B/s of the slowest link on the fastest of the shortest paths to `goal`, per vertex. */
function speedsTo(network: Network, into: LinksInto, hops: Int32Array, goal: number): Float64Array {
  const { from, rated = network.bandwidth } = network;
  const speeds = new Float64Array(hops.length);
  speeds[goal] = Number.POSITIVE_INFINITY;
  const queue = [goal];
  for (let i = 0; i < queue.length; i++) {
    const vertex = queue[i];
    for (let k = into.start[vertex]; k < into.start[vertex + 1]; k++) {
      const before = from[into.links[k]];
      if (hops[before] !== hops[vertex] + 1) continue;
      if (speeds[before] === 0) queue.push(before);
      speeds[before] = Math.max(speeds[before], Math.min(speeds[vertex], rated[into.links[k]]));
    }
  }
  return speeds;
}

/** The fastest links to a vertex if they all come from the same vertex, otherwise an empty list. */
function lastLinks(network: Network, { start, links }: LinksInto, dst: number): readonly number[] {
  const { from, shape, rated = network.bandwidth } = network;
  const all = Array.from(links.subarray(start[dst], start[dst + 1]));
  if (all.some((link) => from[link] !== from[all[0]])) return [];
  if (!shape.uneven) return all;
  const most = Math.max(...all.map((link) => rated[link]));
  return all.filter((link) => rated[link] === most);
}

function allPaths(network: Network, paths: PathsTo): { start: Int32Array; links: Int32Array } {
  const { hops } = paths;
  const { nRanks } = network.shape;
  const start = new Int32Array(nRanks + 1);
  for (let rank = 0; rank < nRanks; rank++) start[rank + 1] = start[rank] + Math.max(0, hops[rank]);
  const links = new Int32Array(start[nRanks]);
  const taken: Ways[] = [];
  for (const rank of nearestFirst(hops, nRanks)) links.set(walk(network, paths, taken, rank), start[rank]);
  return { start, links };
}

/** Ranks that have a path, sorted by its length and then by rank (counting sort). */
function nearestFirst(hops: Int32Array, nRanks: number): Int32Array {
  const nWithin: number[] = [0];
  for (let rank = 0; rank < nRanks; rank++)
    if (hops[rank] >= 0) nWithin[hops[rank] + 1] = (nWithin[hops[rank] + 1] ?? 0) + 1;
  for (let i = 1; i < nWithin.length; i++) nWithin[i] = nWithin[i - 1] + (nWithin[i] ?? 0);
  const order = new Int32Array(nWithin[nWithin.length - 1]);
  for (let rank = 0; rank < nRanks; rank++) if (hops[rank] >= 0) order[nWithin[hops[rank]]++] = rank;
  return order;
}

interface Ways {
  readonly links: readonly number[];
  /** Index of the link that the next rank takes. */
  next: number;
}

/** Ranks begin with the link of their own number, so that ranks with cables to the same switches use different ones. */
function walk(network: Network, { goal, into, hops, speeds }: PathsTo, taken: Ways[], src: number): Int32Array {
  const { shape, to, outStart, outLinks } = network;
  const path = new Int32Array(hops[src]);
  let vertex = src;
  let hasPlanes = false;
  for (let i = 0; i < path.length; i++) {
    let ways = taken[vertex];
    if (ways === undefined) {
      const links: number[] = [];
      for (let k = outStart[vertex]; k < outStart[vertex + 1]; k++) {
        if (hops[to[outLinks[k]]] === hops[vertex] - 1) links.push(outLinks[k]);
      }
      if (speeds) keepFastest(links, network, speeds);
      if (vertex < shape.nRanks && hops[vertex] > 2 && links.length > 1) {
        keepFirstDimension(links, network, hops);
        keepInsideNode(links, network, hops, vertex);
      }
      ways = { links, next: vertex < shape.nRanks ? vertex : 0 };
      taken[vertex] = ways;
    }
    const { links } = ways;
    let choice = ways.next++;
    if (i === 0 && src < shape.nRanks && links.length > 1) {
      hasPlanes = links.every((link) => to[link] >= shape.nRanks) && links.some((link) => to[link] !== to[links[0]]);
      if (hasPlanes) choice = portFor(src, goal, links.length);
    } else if (i === 1 && hasPlanes && links.length > 1) {
      // Only some ranks of the leaf use this plane for this destination, so turns would leave most spines idle.
      choice = into.links.indexOf(path[0], into.start[vertex]) - into.start[vertex];
    }
    path[i] = links[choice % links.length];
    vertex = to[path[i]];
  }
  return path;
}

const knownDimensions = new WeakMap<Int32Array, Int32Array>();

/** If all links lead to switches that pass the message to another rank, keeps those that lead to the same rank as the first dimension. */
function keepFirstDimension(links: number[], network: Network, hops: Int32Array): void {
  const { shape, to, outStart, outLinks } = network;
  const relays = links.map((link) => {
    const hub = to[link];
    if (hub < shape.nRanks) return -1;
    const onward = outLinks.subarray(outStart[hub], outStart[hub + 1]).find((next) => hops[to[next]] === hops[hub] - 1);
    return to[onward!] < shape.nRanks ? to[onward!] : -1;
  });
  if (relays.includes(-1)) return;
  const dimensions = knownDimensions.get(to) ?? switchDimensions(network);
  knownDimensions.set(to, dimensions);
  const own = links.map((link) => dimensions[to[link] - shape.nRanks]);
  const relay = relays[own.indexOf(Math.min(...own))];
  links.splice(0, links.length, ...links.filter((_, i) => relays[i] === relay));
}

/**
 * A message to another rail changes its rail in the node of its sender, as on the built-in machines. If some messages did
 * so at the receiver instead, the NICs would be unevenly loaded.
 */
function keepInsideNode(links: number[], network: Network, hops: Int32Array, rank: number): void {
  const { shape, to } = network;
  const size = shape.groups?.size ?? 1;
  const isOfNode = (vertex: number): boolean =>
    vertex < shape.nRanks && Math.floor(vertex / size) === Math.floor(rank / size);
  const isInside = (link: number): boolean =>
    isOfNode(to[link]) || linksFrom(network, to[link]).every((next) => isOfNode(to[next]));
  const inside = size > 1 ? links.filter(isInside) : [];
  const leaveByNics = links.every((link) => inside.includes(link) || to[link] >= shape.nRanks);
  if (inside.length === 0 || !leaveByNics) return;
  // Beside several listed NVSwitches, a path over the spines gets few turns, and needs no GPU to forward.
  if (inside.length > 1 && hasPathOfSwitches(network, hops, rank)) return;
  links.splice(0, links.length, ...inside);
}

/** Whether a shortest path from `rank` passes no other rank. */
function hasPathOfSwitches(network: Network, hops: Int32Array, rank: number): boolean {
  const reached = new Set([rank]);
  for (const vertex of reached) {
    if (hops[vertex] === 1) return true;
    for (const link of linksFrom(network, vertex)) {
      const next = network.to[link];
      if (next >= network.shape.nRanks && hops[next] === hops[vertex] - 1) reached.add(next);
    }
  }
  return false;
}

/** Removes the links with which the rest of the path is slower than with others. */
function keepFastest(links: number[], network: Network, speeds: Float64Array): void {
  const { to, rated = network.bandwidth } = network;
  const found = links.map((link) => Math.min(rated[link], speeds[to[link]]));
  const most = Math.max(...found);
  links.splice(0, links.length, ...links.filter((_, i) => found[i] === most));
}
