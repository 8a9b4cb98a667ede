/** Adds the reverse of each path of a tree to the table of paths, for the reduction towards the root. */
import type { Network } from '../../api/network.ts';
import type { Paths } from '../../api/schedule.ts';

export interface TwoWayPaths {
  /** The given paths with their numbers, followed by their reverse paths. */
  readonly paths: Paths;
  /** For each given path, the number of its reverse path; -1 if a link has no opposite one. */
  readonly back: Int32Array;
}

export function withReversePaths(network: Network, { start, links }: Paths): TwoWayPaths {
  const linkBack = reverseLinks(network);
  const nPaths = start.length - 1;
  const allStart = new Int32Array(2 * nPaths + 1);
  allStart.set(start);
  const allLinks = new Int32Array(2 * links.length);
  allLinks.set(links);

  const back = new Int32Array(nPaths).fill(-1);
  let end = links.length;
  for (let p = 0; p < nPaths; p++) {
    const path = links.subarray(start[p], start[p + 1]);
    if (path.every((link) => linkBack[link] >= 0)) {
      back[p] = nPaths + p;
      for (let i = path.length - 1; i >= 0; i--) allLinks[end++] = linkBack[path[i]];
    }
    allStart[nPaths + p + 1] = end;
  }
  return { paths: { start: allStart, links: allLinks.subarray(0, end) }, back };
}

/** The same for paths of the reversed network: `back` has the number of each of `ofReversed`, with its links in the opposite order. */
export function withPathsBackwards({ start, links }: Paths, ofReversed: Paths): TwoWayPaths {
  const back = ofReversed.start.subarray(1).map((_, p) => start.length - 1 + p);
  const allStart = new Int32Array(start.length + back.length);
  const allLinks = new Int32Array(links.length + ofReversed.links.length);
  allStart.set(start);
  allLinks.set(links);
  allLinks.set(ofReversed.links, links.length);
  for (const [p, path] of back.entries()) {
    allStart[path + 1] = links.length + ofReversed.start[p + 1];
    allLinks.subarray(allStart[path], allStart[path + 1]).reverse();
  }
  return { paths: { start: allStart, links: allLinks }, back };
}

/**
 * Maps each link to the opposite one: the k-th link from a to b to the k-th link from b to a, so that two links never share one. -1 if
 * there is none; the network then routes the message.
 */
export function reverseLinks(network: Network): Int32Array {
  const back = new Int32Array(network.shape.nLinks).fill(-1);
  for (let link = 0; link < back.length; link++) {
    if (back[link] >= 0) continue;
    const head = network.to[link];
    for (let i = network.outStart[head]; i < network.outStart[head + 1]; i++) {
      const candidate = network.outLinks[i];
      if (network.to[candidate] === network.from[link] && back[candidate] < 0) {
        back[link] = candidate;
        back[candidate] = link;
        break;
      }
    }
  }
  return back;
}
