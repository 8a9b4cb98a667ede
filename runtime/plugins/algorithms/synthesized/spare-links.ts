/** Finds slow links that a network can do without, because faster ones connect the same ranks. */
import type { Network } from '../../../api/network.ts';
import { findUnreachablePair } from '../../../networks/index.ts';
import { regionsWithout } from './fast-regions.ts';

/** Links that take longer by a smaller factor are always worth using. */
const MIN_RATIO = 1.05;
/** Each set costs several searches. */
const MAX_SETS = 3;

/** Sets of links, 1 for each member: the links beyond each of the largest gaps between the times for a chunk. */
export function spareLinks(network: Network, chunkSize: number): readonly Uint8Array[] {
  const times = network.bandwidth.map((speed, link) => network.latency[link] + chunkSize / speed);
  const levels = [...new Set(times)].sort((a, b) => a - b);
  return levels
    .slice(1)
    .map((time, i) => ({ time, ratio: time / levels[i] }))
    .filter(({ ratio }) => ratio >= MIN_RATIO)
    .sort((a, b) => b.ratio - a.ratio)
    .map(({ time }) => Uint8Array.from(times, (own) => (own >= time ? 1 : 0)))
    .map((isSlow) => (isConnectedWithout(network, isSlow) ? isSlow : withinRegions(network, isSlow)))
    .filter((isSpare) => isSpare.includes(1) && isConnectedWithout(network, isSpare))
    .slice(0, MAX_SETS);
}

function isConnectedWithout({ shape: { nRanks, nSwitches }, from, to }: Network, isRemoved: Uint8Array): boolean {
  const kept = (ends: Int32Array): Int32Array => ends.filter((_, link) => !isRemoved[link]);
  return findUnreachablePair(nRanks, nRanks + nSwitches, kept(from), kept(to)) === undefined;
}

/** The slow links whose ends are connected by fast ones. */
function withinRegions(network: Network, isSlow: Uint8Array): Uint8Array {
  const { from, to } = network;
  const regionOf = regionsWithout(network, (link) => isSlow[link] === 1);
  return isSlow.map((slow, link) =>
    regionOf[from[link]] >= 0 && regionOf[from[link]] === regionOf[to[link]] ? slow : 0,
  );
}
