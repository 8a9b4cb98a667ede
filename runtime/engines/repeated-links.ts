/**
 * Finds equivalent links in a network whose groups of ranks are all alike. If all ranks are translated by one group, each link must be
 * mapped to a link with the same speed, and each route to the route of the translated ranks. Links that are mapped to each other form a
 * class.
 */
import type { Network } from '../api/network.ts';
import { distancesTo } from '../networks/routing/routing.ts';
import { shortestPathTree } from '../networks/routing/shortest-path.ts';
import { leadsNearer, linkLengths } from '../networks/routing/spread-path.ts';

export interface RepeatedLinks {
  /** Ranks per group. */
  readonly size: number;
  /** Class of each link. */
  readonly classOf: Int32Array;
}

/** Results by the links of the network. Algorithms on the same network, and protocols that only change speeds, share them. */
const known = new WeakMap<Int32Array, { readonly repeated: RepeatedLinks | undefined }>();

/** Uses the smallest suitable groups: nodes, nodes of nodes and so on. Returns `undefined` if there are none. */
export function repeatedLinks(network: Network): RepeatedLinks | undefined {
  const { repeated } = known.get(network.to) ?? { repeated: findRepeated(network) };
  known.set(network.to, { repeated });
  return repeated && areAsFast(network, repeated.classOf) ? repeated : undefined;
}

function findRepeated(network: Network): RepeatedLinks | undefined {
  const { nRanks, groups, grid, spread } = network.shape;
  if (grid || network.parts || (spread && spread !== 'source' && spread !== 'sourceDirect')) return undefined;
  const node = groups?.size ?? 1;
  for (let size = node; size < nRanks; size *= node) {
    const classOf = classesOf(network, size);
    if (classOf) return { size, classOf };
    if (node === 1) return undefined;
  }
  return undefined;
}

function areAsFast({ bandwidth, latency }: Network, classOf: Int32Array): boolean {
  const first: number[] = [];
  return classOf.every((each, link) => {
    first[each] ??= link;
    return bandwidth[link] === bandwidth[first[each]] && latency[link] === latency[first[each]];
  });
}

/** Returns `undefined` also if a link is mapped to itself before all groups have been visited. */
function classesOf(network: Network, size: number): Int32Array | undefined {
  const { nRanks, nLinks, spread } = network.shape;
  const nGroups = nRanks / size;
  const moved = Number.isInteger(nGroups) ? movedVertices(network, size) : undefined;
  const next = moved && movedLinks(network, moved);
  if (!moved || !next) return undefined;
  const classOf = new Int32Array(nLinks).fill(-1);
  let nClasses = 0;
  for (let first = 0; first < nLinks; first++) {
    if (classOf[first] >= 0) continue;
    let n = 0;
    for (let link = first; classOf[link] < 0; link = next[link], n++) classOf[link] = nClasses;
    if (n !== nGroups) return undefined;
    nClasses++;
  }
  const repeat = spread ? spreadWaysRepeat : shortestWaysRepeat;
  return repeat(network, size, moved, next) ? classOf : undefined;
}

function shortestWaysRepeat(network: Network, size: number, moved: Int32Array, next: Int32Array): boolean {
  for (let place = 0; place < size; place++) {
    let paths = shortestPathTree(network, place);
    for (let src = place + size; src < network.shape.nRanks; src += size) {
      const found = shortestPathTree(network, src);
      for (let v = 0; v < paths.length; v++) {
        if (found[moved[v]] !== (paths[v] < 0 ? -1 : next[paths[v]])) return false;
      }
      paths = found;
    }
  }
  return true;
}

/**
 * The same for networks that select among equally short paths by the rank of the source (`spread-path.ts`): the alternatives must repeat,
 * and a translation must not change the selected one.
 */
function spreadWaysRepeat(network: Network, size: number, moved: Int32Array, next: Int32Array): boolean {
  const { outStart, outLinks } = network;
  const lengths = linkLengths(network);
  const hopsOf = distancesTo(network);
  // If a translation keeps the order of all links of a vertex, it keeps the order of the alternatives for every destination.
  const isReordered = new Uint8Array(moved.length);
  outLinks.forEach((link, i) => {
    const v = network.from[link];
    const image = outLinks[outStart[moved[v]] + i - outStart[v]];
    if (image !== next[link] || lengths?.[image] !== lengths?.[link]) isReordered[v] = 1;
  });
  for (let place = 0; place < size; place++) {
    let hops = hopsOf(place);
    if (!digitsStay(network, hops, size)) return false;
    for (let dst = place + size; dst < network.shape.nRanks; dst += size) {
      const found = hopsOf(dst);
      for (let v = 0; v < hops.length; v++) {
        if (found[moved[v]] !== hops[v]) return false;
        if (!isReordered[v]) continue;
        // The alternatives at the translated vertex must be the translated alternatives, in the same order.
        let k = outStart[moved[v]];
        const end = outStart[moved[v] + 1];
        for (let i = outStart[v]; i < outStart[v + 1]; i++) {
          if (!leadsNearer(network, hops, lengths, outLinks[i])) continue;
          while (k < end && !leadsNearer(network, found, lengths, outLinks[k])) k++;
          if (k === end || outLinks[k++] !== next[outLinks[i]]) return false;
        }
      }
      hops = found;
    }
  }
  return true;
}

/**
 * Whether ranks with a distance of `size` select the same paths. This requires that the number of combinations on every path divides
 * `size`.
 */
function digitsStay(network: Network, hops: Int32Array, size: number): boolean {
  const { outStart, outLinks, to } = network;
  const lengths = linkLengths(network);
  const product = new Int32Array(hops.length);
  const order = Array.from(hops.keys()).sort((a, b) => hops[a] - hops[b]);
  for (const v of order) {
    let nWays = 0;
    let behind = 1;
    for (let i = outStart[v]; i < outStart[v + 1]; i++) {
      if (!leadsNearer(network, hops, lengths, outLinks[i])) continue;
      const other = to[outLinks[i]];
      if (nWays++ > 0 && product[other] !== behind) return false;
      behind = product[other];
    }
    product[v] = Math.max(1, nWays) * behind;
    if (size % product[v] !== 0) return false;
  }
  return true;
}

/**
 * The vertex to which each vertex is mapped if all ranks are translated by `size`. Switches are identified by the links that lead to them.
 */
function movedVertices({ shape, to, outStart, outLinks }: Network, size: number): Int32Array | undefined {
  const { nRanks } = shape;
  const moved = new Int32Array(outStart.length - 1).fill(-1);
  const found = Array.from({ length: nRanks }, (_, rank) => rank);
  for (const rank of found) moved[rank] = (rank + size) % nRanks;
  for (let i = 0; i < found.length; i++) {
    const vertex = found[i];
    for (let k = outStart[vertex]; k < outStart[vertex + 1]; k++) {
      const other = to[outLinks[k]];
      if (moved[other] >= 0) continue;
      const place = outStart[moved[vertex]] + k - outStart[vertex];
      if (place >= outStart[moved[vertex] + 1]) return undefined;
      moved[other] = to[outLinks[place]];
      found.push(other);
    }
  }
  return new Set(moved).size === moved.length && !moved.includes(-1) ? moved : undefined;
}

/** The link to which each link is mapped. Returns `undefined` if there is none, or if there are parallel links. */
function movedLinks(network: Network, moved: Int32Array): Int32Array | undefined {
  const { from, to, outStart, outLinks } = network;
  const next = new Int32Array(from.length).fill(-1);
  const linkTo = new Int32Array(moved.length);
  for (let vertex = 0; vertex < moved.length; vertex++) {
    const image = moved[vertex];
    if (outStart[vertex + 1] - outStart[vertex] !== outStart[image + 1] - outStart[image]) return undefined;
    linkTo.fill(-1);
    for (let k = outStart[image]; k < outStart[image + 1]; k++) {
      if (linkTo[to[outLinks[k]]] >= 0) return undefined;
      linkTo[to[outLinks[k]]] = outLinks[k];
    }
    for (let k = outStart[vertex]; k < outStart[vertex + 1]; k++) {
      const link = outLinks[k];
      const other = linkTo[moved[to[link]]];
      if (other < 0) return undefined;
      next[link] = other;
    }
  }
  return next;
}
