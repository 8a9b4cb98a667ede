/** A collective among some ranks of a network, such as the clients of a round of federated learning. The other ranks only forward messages. */

import type { AlgorithmDescriptor, BoundKind, PlainValue } from '../../api/descriptor.ts';
import type { Finding } from '../../api/issue.ts';
import { isErrorFinding } from '../../api/issue.ts';
import type { Network, NetworkShape } from '../../api/network.ts';
import { inverse } from '../../networks/arrange/arrange.ts';
import { buildNetwork } from '../../networks/build/network-builder.ts';

export interface Participants {
  /** The ranks of the whole network that are servers of the algorithm. They take part in every round. */
  readonly servers: readonly number[];
  /** Number of further ranks that take part. */
  readonly nOthers: number;
  /** Arguments of the algorithm that change, because they name ranks of the whole network. */
  readonly args: Readonly<Record<string, PlainValue>>;
  /** The ranks of a round in the order of `networkOfRanks`. `others` are indices among the ranks that are no servers. */
  ranksWith(others: Iterable<number>): readonly number[];
  /** Why the algorithm cannot run on so many ranks. */
  readonly unfit?: Finding;
}

export function participantsOf(
  { descriptor, values }: BoundKind<AlgorithmDescriptor>,
  shape: NetworkShape,
  nOthers: number,
): Participants {
  const servers = descriptor.servers?.(values, shape.nRanks) ?? [];
  const own = shapeOfRanks(shape, servers.length + nOthers);
  const errorWith = (args: Participants['args']): Finding | undefined =>
    descriptor.requires(own, { ...values, ...args }).find(isErrorFinding);
  const { param = '' } = errorWith({}) ?? {};
  const usual = servers.length > 0 && descriptor.params[param]?.list ? descriptor.params[param].default : undefined;
  const args = usual === undefined ? {} : { [param]: usual };
  const places = descriptor.servers?.({ ...values, ...args }, own.nRanks) ?? [];
  const ascending = servers.toSorted((a, b) => a - b);
  const otherRank = (index: number): number =>
    ascending.reduce((rank, server) => (server <= rank ? rank + 1 : rank), index);
  return {
    servers,
    nOthers,
    args,
    unfit: errorWith(args),
    ranksWith(others) {
      const drawn = Array.from(others, otherRank).reverse();
      return Array.from({ length: own.nRanks }, (_, place) => servers[places.indexOf(place)] ?? drawn.pop());
    },
  };
}

/** Ranks that are drawn at random form no grid and no equal nodes. */
export function shapeOfRanks(shape: NetworkShape, nRanks: number): NetworkShape {
  const { nLinks, reduces, oneWay, uneven, spread } = shape;
  return {
    nRanks,
    nSwitches: shape.nRanks + shape.nSwitches - nRanks,
    nLinks,
    ...(reduces && { reduces: 'some' as const }),
    ...(oneWay && { oneWay }),
    ...(uneven && { uneven }),
    ...(spread && { spread: 'inTurn' as const }),
  };
}

/** The network in which `ranks` have the numbers from 0 on, and all other vertices are switches. */
export function networkOfRanks(network: Network, ranks: readonly number[]): Network {
  const { shape, from, to, bandwidth, latency, interfaces, reducers } = network;
  const vertices = verticesOfRanks(shape, ranks);
  const numberOf = inverse(vertices);
  const built = buildNetwork(shapeOfRanks(shape, ranks.length), interfaces, (link) => {
    for (let i = 0; i < from.length; i++)
      link(numberOf[from[i]], numberOf[to[i]], bandwidth[i], latency[i], network.linkClass?.[i]);
  });
  if (!shape.reduces) return built;
  const canReduce = (vertex: number): number => (vertex < shape.nRanks ? 0 : (reducers?.[vertex - shape.nRanks] ?? 1));
  return { ...built, reducers: Uint8Array.from(vertices.subarray(ranks.length), canReduce) };
}

/** Per vertex of `networkOfRanks`, its number in the whole network. */
export function verticesOfRanks({ nRanks, nSwitches }: NetworkShape, ranks: readonly number[]): Int32Array {
  const members = new Set(ranks);
  const all = Array.from({ length: nRanks + nSwitches }, (_, vertex) => vertex);
  return Int32Array.from([...ranks, ...all.filter((vertex) => !members.has(vertex))]);
}
