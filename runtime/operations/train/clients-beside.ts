/** In a round of some workers, the worker on a server's rank is a second machine beside the server. */
import type { Network, NetworkShape } from '../../api/network.ts';
import { shapeOfAnyRanks } from '../../networks/arrange/placed-network.ts';
import { buildNetwork } from '../../networks/build/network-builder.ts';

/** A link with the speed and latency of `original`. `~rank` is the machine beside that rank. */
export type CopiedLink = readonly [tail: number, head: number, original: number];

/** Copies of the fastest cable of a rank lead to its switch, or else to the rank itself. */
export function linksBeside(
  { shape, to, bandwidth, outStart, outLinks }: Network,
  rank: number,
): readonly CopiedLink[] {
  const linksFrom = (vertex: number): Int32Array => outLinks.subarray(outStart[vertex], outStart[vertex + 1]);
  const out = linksFrom(rank).reduce((best, link) => (bandwidth[link] > bandwidth[best] ? link : best));
  const into = linksFrom(to[out]).find((link) => to[link] === rank) ?? out;
  const peer = to[out] >= shape.nRanks ? to[out] : rank;
  const links: CopiedLink[] = [
    [~rank, peer, out],
    [peer, ~rank, into],
  ];
  // A complete graph stays complete, so that other servers are reached directly.
  for (const link of shape.complete ? linksFrom(rank) : [])
    links.push([~rank, to[link], link], [to[link], ~rank, link]);
  return links;
}

/** The number of a vertex, or of `~server`, in the result of `withClientsBeside`. */
export function numberWithClients({ nRanks }: NetworkShape, servers: readonly number[], vertex: number): number {
  if (vertex < 0) return nRanks + servers.indexOf(~vertex);
  return vertex < nRanks ? vertex : vertex + servers.length;
}

/** Appends a rank beside each of `servers`, and its `linksBeside`. All other ranks keep their routes. */
export function withClientsBeside(network: Network, servers: readonly number[]): Network {
  const { shape, from, to, bandwidth, latency, interfaces, reducers } = network;
  const links = [
    ...Array.from(from, (tail, link): CopiedLink => [tail, to[link], link]),
    ...servers.flatMap((rank) => linksBeside(network, rank)),
  ];
  const extended: NetworkShape = {
    ...shapeOfAnyRanks(shape, shape.nRanks + servers.length),
    nSwitches: shape.nSwitches,
    nLinks: links.length,
    ...(shape.grid && { isPartOfGrid: true }),
  };
  const numberOf = (vertex: number): number => numberWithClients(shape, servers, vertex);
  const built = buildNetwork(extended, interfaces, (add) => {
    for (const [tail, head, link] of links) add(numberOf(tail), numberOf(head), bandwidth[link], latency[link]);
  });
  return { ...built, reducers, parts: [{ firstRank: 0, firstLink: 0, network }] };
}
