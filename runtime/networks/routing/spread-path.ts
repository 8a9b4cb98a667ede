/**
 * Shortest paths that are spread over equally short alternatives by a number. At the first branching, the number modulo the number of alternatives
 * selects the link; the quotient is used at the next one, like the digits of a number. With the rank of the source as the number, this is the routing
 * of k-ary n-trees, in which the ranks below a switch leave it by different links. Parallel links count as alternatives.
 */
import type { Network } from '../../api/network.ts';

/** Per vertex: the links that lead to it, stored like `outLinks`. */
export interface LinksInto {
  readonly start: Int32Array;
  readonly links: Int32Array;
}

/** Two links between groups are longer than one of them with a link inside both groups. */
const BETWEEN_GROUPS = 3;

const known = new WeakMap<Int32Array, Uint8Array>();

/** Per link: how many hops it counts if paths are compared. `undefined` if each link is one hop. */
export function linkLengths({ shape, from, to }: Network): Uint8Array | undefined {
  const { spread, groups, nRanks, nSwitches } = shape;
  if (spread !== 'sourceDirect' || !groups) return undefined;
  const before = known.get(to);
  if (before) return before;
  const switchesPerGroup = (nSwitches * groups.size) / nRanks;
  const groupOf = (vertex: number): number =>
    vertex < nRanks ? Math.floor(vertex / groups.size) : Math.floor((vertex - nRanks) / switchesPerGroup);
  const lengths = Uint8Array.from(to, (head, link) => (groupOf(from[link]) === groupOf(head) ? 1 : BETWEEN_GROUPS));
  known.set(to, lengths);
  return lengths;
}

/** Whether the link is on a shortest path to the vertex where `hops` is 0. */
export const leadsNearer = (
  { from, to }: Network,
  hops: Int32Array,
  lengths: Uint8Array | undefined,
  link: number,
): boolean => hops[to[link]] >= 0 && hops[to[link]] === hops[from[link]] - (lengths ? lengths[link] : 1);

export function linksInto({ to, outStart }: Network): LinksInto {
  const start = new Int32Array(outStart.length);
  for (const head of to) start[head + 1]++;
  for (let v = 0; v + 1 < start.length; v++) start[v + 1] += start[v];
  const next = start.slice(0, -1);
  const links = new Int32Array(to.length);
  for (let link = 0; link < to.length; link++) links[next[to[link]]++] = link;
  return { start, links };
}

/** Per vertex: the number of hops to `dst`; -1 if there is no path. Found by a breadth-first search from `dst`. */
export function hopsTo(network: Network, into: LinksInto, dst: number): Int32Array {
  const lengths = linkLengths(network);
  if (lengths) return weightedHopsTo(network, into, dst, lengths);
  const hops = new Int32Array(network.outStart.length - 1).fill(-1);
  const queue = new Int32Array(hops.length);
  hops[dst] = 0;
  queue[0] = dst;
  let nFound = 1;
  for (let i = 0; i < nFound; i++) {
    const vertex = queue[i];
    for (let k = into.start[vertex]; k < into.start[vertex + 1]; k++) {
      const before = network.from[into.links[k]];
      if (hops[before] >= 0) continue;
      hops[before] = hops[vertex] + 1;
      queue[nFound++] = before;
    }
  }
  return hops;
}

/** The same if links count several hops: vertices are visited in the order of their distance. */
function weightedHopsTo({ from, outStart }: Network, into: LinksInto, dst: number, lengths: Uint8Array): Int32Array {
  const hops = new Int32Array(outStart.length - 1).fill(-1);
  const atDistance: number[][] = [[dst]];
  for (let distance = 0; distance < atDistance.length; distance++) {
    for (const vertex of atDistance[distance] ?? []) {
      if (hops[vertex] >= 0) continue;
      hops[vertex] = distance;
      for (let k = into.start[vertex]; k < into.start[vertex + 1]; k++) {
        const link = into.links[k];
        if (hops[from[link]] < 0) {
          atDistance[distance + lengths[link]] ??= [];
          atDistance[distance + lengths[link]].push(from[link]);
        }
      }
    }
  }
  return hops;
}

/** Links from `src` to the vertex where `hops` is 0. Alternatives are counted in the order of the links at each vertex. */
export function spreadPath(network: Network, hops: Int32Array, src: number, number: number): Int32Array {
  const { shape, to, outStart, outLinks } = network;
  const lengths = linkLengths(network);
  const path: number[] = [];
  const choices: number[] = [];
  let vertex = src;
  let rest = number;
  while (hops[vertex] > 0) {
    const left = hops[vertex];
    let nChoices = 0;
    for (let k = outStart[vertex], end = outStart[vertex + 1]; k < end; k++) {
      const link = outLinks[k];
      const behind = hops[to[link]];
      if (behind >= 0 && behind === left - (lengths ? lengths[link] : 1)) choices[nChoices++] = link;
    }
    // On rails, the number only selects a spine. The first link of a GPU changes the rail in its own node.
    if (shape.spread === 'sourceNode' && vertex < shape.nRanks) nChoices = 1;
    const link = choices[rest % nChoices];
    path.push(link);
    rest = Math.floor(rest / nChoices);
    vertex = to[link];
  }
  return new Int32Array(path);
}
