/** The network with all links reversed. An all-gather on it, run backwards, is a reduce-scatter on the given links. */
import type { Network } from '../../api/network.ts';
import { buildNetwork } from '../../networks/build/network-builder.ts';

/**
 * Links keep their numbers. Returns `undefined` if every link has an opposite one, so that the network is its own
 * reverse. With `comparesSpeeds`, these must also be equally fast.
 */
export function reversedNetwork(network: Network, comparesSpeeds = false): Network | undefined {
  const { shape, from, to, interfaces } = network;
  const speeds = comparesSpeeds ? (network.rated ?? network.bandwidth) : undefined;
  const nVertices = shape.nRanks + shape.nSwitches;
  /** By pair of vertices: the links or B/s towards the higher one, minus those towards the lower one. */
  const surplus = new Map<number, number>();
  for (let link = 0; link < from.length; link++) {
    const pair = Math.min(from[link], to[link]) * nVertices + Math.max(from[link], to[link]);
    const amount = Math.round(speeds?.[link] ?? 1);
    surplus.set(pair, (surplus.get(pair) ?? 0) + (from[link] < to[link] ? amount : -amount));
  }
  if ([...surplus.values()].every((amount) => amount === 0)) return undefined;
  const { bandwidth, latency, rated } = network;
  const { nRanks, nSwitches, nLinks, oneWay, uneven } = shape;
  const reversed = buildNetwork({ nRanks, nSwitches, nLinks, oneWay, uneven }, interfaces, (add) => {
    for (let link = 0; link < nLinks; link++) add(to[link], from[link], bandwidth[link], latency[link]);
  });
  return rated ? { ...reversed, rated } : reversed;
}
