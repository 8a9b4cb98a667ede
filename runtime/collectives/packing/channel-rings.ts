/** Rings for a given number of channels, each of which carries an equal part of the message. */
import type { Network } from '../../api/network.ts';
import { rankBandwidths } from '../bounds/lower-bound.ts';
import type { Weighted } from './balance-links.ts';
import { disjointRings } from './disjoint-rings.ts';
import { type PackedRing, packRings } from './pack-rings.ts';

const ROUNDING = 1e-9;

/** Arguments as for `packRings`. Returns one ring of weight 1 per channel, or none if the search fails. */
export function packChannels(
  network: Network,
  nodeSize: number,
  isInside: Uint8Array,
  nChannels: number,
): readonly Weighted<PackedRing>[] {
  const balanced = packRings(network, nodeSize, isInside, nChannels);
  let best = repeated(balanced, nChannels);
  if (best.length === 0 || nodeSize < network.shape.nRanks) return best;
  // Balancing moves one ring at a time, and so misses packings that leave no link idle.
  const least = 1 / Math.min(...rankBandwidths(network, network.from));
  for (let nRings = 1; nRings <= nChannels; nRings++) {
    while (nChannels % nRings === 0 && busiestLinkOfRings(network, best) > least * (1 + ROUNDING)) {
      const time = busiestLinkOfRings(network, best) * (1 - ROUNDING);
      const capacity = Int32Array.from(network.bandwidth, (speed) => Math.min(nRings, speed * time * nRings));
      const found = disjointRings(network, nRings, capacity);
      if (!found) break;
      best = repeated(
        found.map((item) => ({ item, weight: 1 })),
        nChannels,
      );
    }
  }
  return best;
}

/** s per byte that travels once around the rings. */
export function busiestLinkOfRings({ bandwidth }: Network, rings: readonly Weighted<PackedRing>[]): number {
  const loads = new Float64Array(bandwidth.length);
  for (const { item, weight } of rings) for (const link of item.paths.flat()) loads[link] += weight;
  return Math.max(...loads.map((load, link) => load / bandwidth[link])) / totalWeight(rings);
}

const totalWeight = (rings: readonly Weighted<PackedRing>[]): number =>
  rings.reduce((sum, { weight }) => sum + weight, 0);

const repeated = (rings: readonly Weighted<PackedRing>[], nChannels: number): readonly Weighted<PackedRing>[] =>
  rings.flatMap(({ item, weight }) =>
    Array.from({ length: (weight * nChannels) / totalWeight(rings) }, () => ({ item, weight: 1 })),
  );
