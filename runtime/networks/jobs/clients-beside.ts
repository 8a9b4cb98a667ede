/** In a round of some workers, the worker on a server's rank is a second machine beside the server. */
import type { Network, NetworkShape } from '../../api/network.ts';
import { linksFrom } from '../build/links-from.ts';
import { buildNetwork } from '../build/network-builder.ts';
import { createRouter } from '../routing/routing.ts';
import { isSwitch } from './job-vertices.ts';
import { shapeOfAnyRanks } from './placed-network.ts';

/** A link with the speed and latency of `original`. `~rank` is the machine beside that rank. */
export type CopiedLink = readonly [tail: number, head: number, original: number];

/** Copies of the fastest cable of a rank lead to its switch, or else to the rank itself. */
export function linksBeside(network: Network, rank: number): readonly CopiedLink[] {
  const { shape, to, bandwidth } = network;
  const out = linksFrom(network, rank).reduce((best, link) => (bandwidth[link] > bandwidth[best] ? link : best));
  const into = linksFrom(network, to[out]).find((link) => to[link] === rank) ?? out;
  const peer = isSwitch(network, to[out]) ? to[out] : rank;
  const links: CopiedLink[] = [
    [~rank, peer, out],
    [peer, ~rank, into],
  ];
  // A complete graph stays complete, so that other servers are reached directly.
  for (const link of shape.complete ? linksFrom(network, rank) : [])
    links.push([~rank, to[link], link], [to[link], ~rank, link]);
  return links;
}

/** The number of a vertex, or of `~server`, in the result of `withClientsBeside`. */
export function numberWithClients({ nRanks }: NetworkShape, servers: readonly number[], vertex: number): number {
  if (vertex < 0) return nRanks + servers.indexOf(~vertex);
  return vertex < nRanks ? vertex : vertex + servers.length;
}

/** Appends a rank beside each of `servers`, and its `linksBeside`. It takes the routes of its server. */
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
  return {
    ...built,
    ...fallbackFields(network, servers, links),
    reducers,
    inheritedRoute: inheritedRoutes(network, servers, links),
  };
}

/** What a round needs to take PCIe or the spines instead of the links of idle GPUs. */
function fallbackFields(network: Network, servers: readonly number[], links: readonly CopiedLink[]): Partial<Network> {
  const { shape, fallbackPaths, linkClass, placement } = network;
  if (!fallbackPaths) return {};
  const numberOf = (vertex: number): number => numberWithClients(shape, servers, vertex);
  return {
    fallbackPaths: {
      ...fallbackPaths,
      links: fallbackPaths.links.map((link) => ({ ...link, from: numberOf(link.from), to: numberOf(link.to) })),
    },
    linkClass: linkClass && links.map(([, , link]) => linkClass[link]),
    placement: placement && {
      whole: withClientsBeside(
        placement.whole,
        servers.map((rank) => placement.ranks[rank]),
      ),
      ranks: [...placement.ranks, ...servers.map((_, nth) => placement.whole.shape.nRanks + nth)],
    },
  };
}

function inheritedRoutes(
  network: Network,
  servers: readonly number[],
  links: readonly CopiedLink[],
): Network['inheritedRoute'] {
  const { nRanks, nLinks } = network.shape;
  const route = createRouter(network);
  const copies = links.slice(nLinks);
  const copyBetween = (tail: number, head: number): number | undefined => {
    const index = copies.findIndex((copy) => copy[0] === tail && copy[1] === head);
    return index < 0 ? undefined : nLinks + index;
  };
  return (src, dst) => {
    if (src < nRanks && dst < nRanks) return route(src, dst);
    const [source, target] = [src, dst].map((rank) => (rank < nRanks ? rank : servers[rank - nRanks]));
    if (source === target || Math.min(src, dst) >= nRanks) return undefined;
    const path = [...route(source, target)];
    // The client's cable replaces the server's, or else leads to the server.
    const isSender = src >= nRanks;
    const replacing = isSender
      ? copyBetween(~source, network.to[path[0]])
      : copyBetween(network.from[path[path.length - 1]], ~target);
    const own = replacing ?? (isSender ? copyBetween(~source, source) : copyBetween(target, ~target));
    if (own === undefined) return undefined;
    const nReplaced = replacing === undefined ? 0 : 1;
    return Int32Array.from(path.toSpliced(isSender ? 0 : path.length - nReplaced, nReplaced, own));
  };
}
