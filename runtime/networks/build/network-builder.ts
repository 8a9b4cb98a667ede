/**
 * Builds a `Network` in typed arrays from the links that a topology adds. Throws for a wrong number of links or an invalid vertex, which
 * are errors in the descriptor; user input is checked before.
 */
import type { Network, NetworkShape } from '../../api/network.ts';

/** Adds a directed link. `bandwidth` in B/s, `latency` in s; `linkClass` is a name such as `global`. */
export type AddLink = (from: number, to: number, bandwidth: number, latency: number, linkClass?: string) => void;

/**
 * `addLinks` must add exactly `shape.nLinks` links. The links that leave a vertex keep their order, which algorithms may use to break ties.
 */
export function buildNetwork(shape: NetworkShape, interfaces: number, addLinks: (link: AddLink) => void): Network {
  const nVertices = shape.nRanks + shape.nSwitches;
  const { nLinks } = shape;
  const from = new Int32Array(nLinks);
  const to = new Int32Array(nLinks);
  const bandwidth = new Float64Array(nLinks);
  const latency = new Float64Array(nLinks);

  let linkClass: (string | undefined)[] | undefined;
  let added = 0;
  addLinks((tail, head, linkBandwidth, linkLatency, className) => {
    if (!isVertex(tail, nVertices) || !isVertex(head, nVertices)) {
      throw new Error(`expected link ends in 0 .. ${nVertices - 1}, found a link from ${tail} to ${head}`);
    }
    if (tail === head) throw new Error(`expected a link between two vertices, found one from ${tail} to itself`);
    if (added < nLinks) {
      from[added] = tail;
      to[added] = head;
      bandwidth[added] = linkBandwidth;
      latency[added] = linkLatency;
      if (className !== undefined) {
        linkClass ??= new Array(nLinks).fill(undefined);
        linkClass[added] = className;
      }
    }
    added++;
  });
  if (added !== nLinks) throw new Error(`expected ${nLinks} links as the shape says, found ${added}`);

  const { outStart, outLinks } = groupByTail(from, nVertices);
  return { shape, from, to, bandwidth, latency, outStart, outLinks, interfaces, ...(linkClass && { linkClass }) };
}

/** Sorts the links by the vertex at which they begin, with a stable counting sort. */
function groupByTail(from: Int32Array, nVertices: number): { outStart: Int32Array; outLinks: Int32Array } {
  const outStart = new Int32Array(nVertices + 1);
  for (let link = 0; link < from.length; link++) outStart[from[link] + 1]++;
  for (let v = 0; v < nVertices; v++) outStart[v + 1] += outStart[v];

  const next = outStart.slice(0, nVertices);
  const outLinks = new Int32Array(from.length);
  for (let link = 0; link < from.length; link++) outLinks[next[from[link]]++] = link;
  return { outStart, outLinks };
}

function isVertex(v: number, nVertices: number): boolean {
  return Number.isInteger(v) && v >= 0 && v < nVertices;
}
