/**
 * The part of a network that a collective among some ranks can use. Idle ranks with a single neighbour forward nothing
 * and are left out, so that the size of the part, and whether two parts are equal, do not depend on them.
 */
import type { Network } from '../../api/network.ts';
import { shapeOfRanks } from '../../collectives/schedule/participants.ts';
import type { ListedNetwork } from './unlisted-kinds.ts';

export interface Subnetworks {
  /** Whether all ranks have one cable, to the same switch. */
  readonly isStar: boolean;
  /** Whether all links are equal. */
  readonly isUniform: boolean;
  /** On a uniform star or complete graph, groups share no links, and only their size matters. */
  readonly isSymmetric: boolean;
  /** Only for symmetric networks. */
  linkBetween(tail: number, head: number): number;
  /** Orders ranks by the nominal speed of their first link, which does not depend on their numbers. */
  compareLinks(a: number, b: number): number;
  /**
   * `ranks` get the numbers from 0 on. `~rank` stands for a second machine beside that rank. `numberOf` has the new
   * number of each vertex, or -1. `linkOf` has the original of each link, as `~link` at a second machine.
   */
  of(ranks: readonly number[]): {
    readonly listed: ListedNetwork;
    readonly numberOf: Int32Array;
    readonly linkOf: readonly number[];
  };
}

const known = new WeakMap<Network, Subnetworks>();

export function subnetworksOf(network: Network): Subnetworks {
  const found = known.get(network) ?? createSubnetworks(network);
  known.set(network, found);
  return found;
}

function createSubnetworks(network: Network): Subnetworks {
  const { shape, from, to, bandwidth, latency, rated, outStart, outLinks, interfaces, reducers, linkClass } = network;
  const { nRanks, nSwitches, nLinks } = shape;
  const nominal = rated ?? bandwidth;
  const isStar = nSwitches === 1 && nLinks === 2 * nRanks && from.every((tail, i) => Math.max(tail, to[i]) === nRanks);
  const isUniform = bandwidth.every((speed, i) => speed === bandwidth[0] && latency[i] === latency[0]);
  const isComplete = shape.complete === true && nLinks === nRanks * (nRanks - 1);
  const linksFrom = (vertex: number): Int32Array => outLinks.subarray(outStart[vertex], outStart[vertex + 1]);
  const isLeaf = (vertex: number): boolean =>
    vertex < nRanks && !shape.oneWay && outStart[vertex + 1] - outStart[vertex] === 1;
  const forwarding = Array.from({ length: nRanks + nSwitches }, (_, vertex) => vertex).filter(
    (vertex) => !isLeaf(vertex),
  );

  /** Copies of the fastest cable of a rank lead to its switch, or else to the rank itself. */
  function cableBeside(rank: number): { readonly out: number; readonly into: number; readonly peer: number } {
    const out = linksFrom(rank).reduce((best, link) => (bandwidth[link] > bandwidth[best] ? link : best));
    const into = linksFrom(to[out]).find((link) => to[link] === rank) ?? out;
    return { out, into, peer: to[out] >= nRanks ? to[out] : rank };
  }

  const placeOf = (tail: number, head: number): number =>
    isStar ? (tail < nRanks ? tail : nRanks + head) : tail * nRanks + head;
  let linkAt: Int32Array | undefined;

  return {
    linkBetween(tail, head) {
      if (!linkAt) {
        linkAt = new Int32Array(nLinks + nRanks);
        for (let link = 0; link < nLinks; link++) linkAt[placeOf(from[link], to[link])] = link;
      }
      return linkAt[placeOf(tail, head)];
    },
    isStar,
    isUniform,
    isSymmetric: isUniform && (isStar || isComplete),
    compareLinks(a, b) {
      const ofA = outLinks[outStart[a]];
      const ofB = outLinks[outStart[b]];
      return nominal[ofB] - nominal[ofA] || latency[ofA] - latency[ofB];
    },
    of(ranks) {
      const members = new Set(ranks);
      const others = forwarding.filter((vertex) => !members.has(vertex));
      // In a complete graph, a few idle ranks are enough for detours around broken cables.
      const vertices = [...ranks, ...(isComplete ? others.slice(0, 4) : others)];
      const numberOf = new Int32Array(nRanks + nSwitches).fill(-1);
      for (const [number, vertex] of vertices.entries()) if (vertex >= 0) numberOf[vertex] = number;
      const kept: (readonly [tail: number, head: number, link: number])[] = [];
      for (const [number, vertex] of vertices.entries()) {
        if (vertex < 0) {
          const { out, into, peer } = cableBeside(~vertex);
          kept.push([number, numberOf[peer], out], [numberOf[peer], number, into]);
          // A complete graph stays complete, so that other servers are reached directly.
          for (const link of isComplete ? linksFrom(~vertex).filter((one) => members.has(to[one])) : []) {
            kept.push([number, numberOf[to[link]], link], [numberOf[to[link]], number, link]);
          }
          continue;
        }
        for (const link of linksFrom(vertex))
          if (numberOf[to[link]] >= 0) kept.push([number, numberOf[to[link]], link]);
      }
      // All stars of one size then have the same links, and share their schedule.
      if (isStar) kept.sort((a, b) => a[0] - b[0] || a[1] - b[1]);
      const switches = vertices.slice(ranks.length);
      const canReduce = (vertex: number): number => (vertex < nRanks ? 0 : (reducers?.[vertex - nRanks] ?? 1));
      // A tree has no routes to choose. Choosing would read the speeds, and keep its schedule from being shared.
      const isTree = !shape.oneWay && kept.length === 2 * (vertices.length - 1);
      const routed = isTree ? { ...shape, spread: undefined, uneven: undefined } : shape;
      const listed: ListedNetwork = {
        shape: { ...shapeOfRanks(routed, ranks.length), nSwitches: switches.length, nLinks: kept.length },
        interfaces,
        links: kept.map(([tail, head, link]) => [tail, head, bandwidth[link], latency[link]]),
        ...(linkClass && { classes: kept.map(([, , link]) => linkClass[link] ?? '') }),
        ...(rated && { rated: kept.map(([, , link]) => rated[link]) }),
        ...(shape.reduces && { reducers: switches.map(canReduce) }),
      };
      const linkOf = kept.map(([tail, head, link]) => (vertices[tail] < 0 || vertices[head] < 0 ? ~link : link));
      return { listed, numberOf, linkOf };
    },
  };
}
