/** Converts paths that are given as vertices into the `paths` of a schedule. Equal paths are stored once. */
import type { Network } from '../../api/network.ts';
import type { Paths } from '../../api/schedule.ts';
import { createPathList } from './path-list.ts';

export interface PathTable {
  /**
   * Returns the `path` of a transfer of `count` chunks along at least two `vertices`, from its source to its destination, or the
   * first hop that has no link. Among parallel links, it takes the one that would finish first in the current step,
   * and in a tie the least used one, so that a pipeline alternates between them.
   */
  through(vertices: readonly number[], count?: number): number | MissingLink;
  /** Returns the `path` that consists of these links. */
  ofLinks(links: readonly number[]): number;
  endStep(): void;
  finish(): Paths;
}

export interface MissingLink {
  readonly from: number;
  readonly to: number;
}

export function createPathTable(network: Network): PathTable {
  const { to, outStart, outLinks, rated = network.bandwidth } = network;
  const list = createPathList(to.length);
  const indices = new Map<string, number>();
  const chunksInStep = new Map<number, number>();
  const totalChunks = new Float64Array(to.length);

  const selectLink = (tail: number, head: number, count: number): number => {
    let best = -1;
    let bestTime = Number.POSITIVE_INFINITY;
    for (let i = outStart[tail]; i < outStart[tail + 1]; i++) {
      const link = outLinks[i];
      if (to[link] !== head) continue;
      const time = ((chunksInStep.get(link) ?? 0) + count) / rated[link];
      const isBetter = time < bestTime || (time === bestTime && totalChunks[link] < totalChunks[best]);
      if (!isBetter) continue;
      best = link;
      bestTime = time;
    }
    return best;
  };
  const ofLinks = (links: readonly number[]): number => {
    if (links.length === 1) return links[0];
    const key = links.join();
    const index = indices.get(key) ?? list.add(links[0], links.slice(1));
    indices.set(key, index);
    return index;
  };
  return {
    through: (vertices, count = 1) => {
      const links: number[] = [];
      for (let i = 1; i < vertices.length; i++) {
        const link = selectLink(vertices[i - 1], vertices[i], count);
        if (link < 0) return { from: vertices[i - 1], to: vertices[i] };
        links.push(link);
      }
      for (const link of links) {
        chunksInStep.set(link, (chunksInStep.get(link) ?? 0) + count);
        totalChunks[link] += count;
      }
      return ofLinks(links);
    },
    ofLinks,
    endStep: () => chunksInStep.clear(),
    finish: list.finish,
  };
}
