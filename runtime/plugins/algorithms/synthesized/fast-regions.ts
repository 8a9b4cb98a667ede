/** Finds the regions of a network that are joined by fast links, such as the rows of a mesh with slow columns. */
import type { Network } from '../../../api/network.ts';

export interface Regions {
  /** Per vertex, the first rank of its region. */
  readonly regionOf: Int32Array;
  /** A slow link repeats a chunk of the region only for a rank that lacks this many chunks. Fewer arrive sooner over a fast link. */
  readonly minMissing: number;
}

/** Smaller ratios of bandwidths do not separate regions. */
const MIN_RATIO = 1.2;
/** Duplicates end this many slow transfers early, because links reorder messages in a run. Tuned on meshes of side 7 to 12. */
const SLACK = 3;

/**
 * Fast links are above the largest gap between bandwidths. Returns `undefined`
 * if there is a single region, or if a region may not be connected in both directions.
 */
export function fastRegions(network: Network): Regions | undefined {
  const { shape, bandwidth } = network;
  const speeds = [...new Set(bandwidth)].sort((a, b) => a - b);
  const ratios = speeds.slice(1).map((speed, i) => speed / speeds[i]);
  const gap = ratios.reduce((a, b) => Math.max(a, b), 1);
  if (gap < MIN_RATIO || shape.oneWay) return undefined;
  const slow = speeds[ratios.indexOf(gap)];
  const regions = regionsWithout(network, (link) => bandwidth[link] <= slow);
  return regions.some((region) => region > 0) ? { regionOf: regions, minMissing: SLACK * gap } : undefined;
}

/** Per vertex: the first rank that reaches it without slow links, or -1. */
export function regionsWithout(
  { shape, to, outStart, outLinks }: Network,
  isSlow: (link: number) => boolean,
): Int32Array {
  const regions = new Int32Array(shape.nRanks + shape.nSwitches).fill(-1);
  for (let rank = 0; rank < shape.nRanks; rank++) {
    if (regions[rank] >= 0) continue;
    regions[rank] = rank;
    const queue = [rank];
    for (const vertex of queue) {
      for (const link of outLinks.subarray(outStart[vertex], outStart[vertex + 1])) {
        if (isSlow(link) || regions[to[link]] >= 0) continue;
        regions[to[link]] = rank;
        queue.push(to[link]);
      }
    }
  }
  return regions;
}
