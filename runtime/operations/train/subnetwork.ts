/**
 * A fast path for placed jobs on trees and complete graphs, which have no routes to choose. Idle ranks that forward
 * nothing are left out, so that the size of the part, and whether two parts are equal, do not depend on them.
 */
import type { Network, NetworkShape } from '../../api/network.ts';
import { irregularStructure } from '../../networks/arrange/irregular-structure.ts';
import { linksFrom } from '../../networks/build/links-from.ts';
import { type CopiedLink, linksBeside } from '../../networks/jobs/clients-beside.ts';
import { placedShape, shapeOfAnyRanks } from '../../networks/jobs/placed-network.ts';
import type { ListedNetwork } from './unlisted-kinds.ts';

export interface Subnetworks {
  /** Whether all ranks have one cable, to the same switch. */
  readonly isStar: boolean;
  readonly isTree: boolean;
  readonly isComplete: boolean;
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
  const isTree = !shape.oneWay && nLinks === 2 * (nRanks + nSwitches - 1);
  const hasNodes = shape.groups !== undefined && shape.groups.size > 1 && shape.groups.size < nRanks;
  const isUniform = bandwidth.every((speed, i) => speed === bandwidth[0] && latency[i] === latency[0]);
  const isComplete = shape.complete === true && nLinks === nRanks * (nRanks - 1);
  const isLeaf = (vertex: number): boolean =>
    vertex < nRanks && !shape.oneWay && outStart[vertex + 1] - outStart[vertex] === 1;
  const forwarding = Array.from({ length: nRanks + nSwitches }, (_, vertex) => vertex).filter(
    (vertex) => !isLeaf(vertex),
  );

  function shapeOf(ranks: readonly number[]): NetworkShape {
    // Choosing among routes would read the speeds, and keep the schedule from being shared.
    const unrouted = { ...shape, spread: undefined, uneven: undefined };
    if (ranks.some((rank) => rank < 0)) return shapeOfAnyRanks(unrouted, ranks.length);
    return {
      ...placedShape(unrouted, ranks),
      ...irregularStructure(network, ranks),
      ...(isComplete && { complete: true }),
    };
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
    isTree,
    isComplete,
    isUniform,
    isSymmetric: isUniform && !hasNodes && (isStar || isComplete),
    compareLinks(a, b) {
      const ofA = outLinks[outStart[a]];
      const ofB = outLinks[outStart[b]];
      return nominal[ofB] - nominal[ofA] || latency[ofA] - latency[ofB];
    },
    of(ranks) {
      const members = new Set(ranks);
      const vertices = isComplete ? ranks : [...ranks, ...forwarding.filter((vertex) => !members.has(vertex))];
      const numberOf = new Int32Array(nRanks + nSwitches).fill(-1);
      for (const [number, vertex] of vertices.entries()) if (vertex >= 0) numberOf[vertex] = number;
      const kept: CopiedLink[] = [];
      for (const [number, vertex] of vertices.entries()) {
        if (vertex < 0) {
          for (const [tail, head, link] of linksBeside(network, ~vertex)) {
            const peer = numberOf[Math.max(tail, head)];
            if (peer >= 0) kept.push(tail < 0 ? [number, peer, link] : [peer, number, link]);
          }
          continue;
        }
        for (const link of linksFrom(network, vertex))
          if (numberOf[to[link]] >= 0) kept.push([number, numberOf[to[link]], link]);
      }
      // All stars of one size then have the same links, and share their schedule.
      if (isStar) kept.sort((a, b) => a[0] - b[0] || a[1] - b[1]);
      const switches = vertices.slice(ranks.length);
      const canReduce = (vertex: number): number => (vertex < nRanks ? 0 : (reducers?.[vertex - nRanks] ?? 1));
      const listed: ListedNetwork = {
        shape: { ...shapeOf(ranks), nSwitches: switches.length, nLinks: kept.length },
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
