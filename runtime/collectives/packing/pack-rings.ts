/** Rings through all ranks that together use the cables of a small network best, as NCCL searches them at its start. */
import type { Network } from '../../api/network.ts';
import { rankBandwidths } from '../bounds/lower-bound.ts';
import { balanceLinks, type Choice, type Weighted } from './balance-links.ts';
import { cheapestHops } from './cheapest-hops.ts';

export interface PackedRing {
  /** From rank 0 on. */
  readonly ranks: readonly number[];
  /** The links from each place of the ring to the next one. */
  readonly paths: readonly (readonly number[])[];
}

/** The search for rings on any cables takes up to a second on this many ranks. */
export const MAX_RANKS_SEARCHED = 32;
/** Partial rings that one search looks at. On eight ranks, that is nearly always all that can win. */
const MAX_TRIED = 1000;
/** On more ranks, fewer rings are tried, because each takes milliseconds. */
const MAX_RANKS_IN_DETAIL = 16;

/**
 * Each ring visits the `nodeSize` consecutive ranks of a node one after the other, over the links that are `isInside`.
 * With `nParts`, the rings share this number of equal parts of the message.
 */
export function packRings(
  network: Network,
  nodeSize: number,
  isInside: Uint8Array,
  nParts?: number,
): readonly Weighted<PackedRing>[] {
  const { nRanks } = network.shape;
  const cheapest = (prices: Float64Array): Choice<PackedRing> | undefined => {
    const anywhere = cheapestHops(network, prices);
    const ofNodes = prices.map((price, link) => (isInside[link] ? price : Number.POSITIVE_INFINITY));
    const inside = nodeSize === nRanks ? anywhere : cheapestHops(network, ofNodes);
    const hopsOf = (src: number, dst: number) =>
      Math.floor(src / nodeSize) === Math.floor(dst / nodeSize) ? inside : anywhere;
    const cost = anywhere.cost.map((_, pair) => hopsOf(Math.floor(pair / nRanks), pair % nRanks).cost[pair]);
    const pathOf = (src: number, dst: number): number[] => hopsOf(src, dst).pathOf(src, dst);
    const found = cheapRing(cost, nRanks, nodeSize);
    if (!found) return undefined;
    const ranks = found.map((_, place) => found[(found.indexOf(0) + place) % nRanks]);
    const paths = ranks.map((rank, place) => pathOf(rank, ranks[(place + 1) % nRanks]));
    return { item: { ranks, paths }, links: paths.flat() };
  };
  const { bandwidth, from, to } = network;
  const ofRanks = [from, to].flatMap((end) => [...rankBandwidths(network, end)]);
  const between = bandwidth.reduce((sum, own, link) => sum + (isInside[link] || from[link] >= nRanks ? 0 : own), 0);
  const ofNodes = between > 0 ? (between * nodeSize) / nRanks : Number.POSITIVE_INFINITY;
  const least = 1 / Math.min(ofNodes, ...ofRanks);
  const tried = nRanks <= MAX_RANKS_IN_DETAIL ? [12, 60, 210] : [12, 60];
  const units = nParts ? [nParts] : tried;
  return balanceLinks({ bandwidth, sizes: [1], units, least, cheapest })?.[0] ?? [];
}

/** Tries cheap hops first, and gives up rings that cannot become cheaper than the best one. */
function cheapRing(cost: Float64Array, nRanks: number, nodeSize: number): readonly number[] | undefined {
  const all = Array.from({ length: nRanks }, (_, rank) => rank);
  const nearest = all.map((src) =>
    all.filter((dst) => dst !== src).sort((a, b) => cost[src * nRanks + a] - cost[src * nRanks + b]),
  );
  const least = all.map((src) => cost[src * nRanks + nearest[src][0]]);
  const isVisited = new Uint8Array(nRanks);
  const ring: number[] = [];
  let [best, lowest, nLeft]: [readonly number[] | undefined, number, number] = [undefined, Number.POSITIVE_INFINITY, 0];
  /** `bound`: the cost of the hops so far, and of the cheapest ones from all ranks that have none yet. */
  const visit = (rank: number, bound: number): void => {
    ring.push(rank);
    isVisited[rank] = 1;
    const closed = bound - least[rank] + cost[rank * nRanks + ring[0]];
    if (ring.length === nRanks && closed < lowest) [best, lowest] = [[...ring], closed];
    const staysInNode = ring.length % nodeSize !== 0;
    for (const next of nearest[rank]) {
      if (isVisited[next] || (staysInNode && Math.floor(next / nodeSize) !== Math.floor(rank / nodeSize))) continue;
      const own = bound - least[rank] + cost[rank * nRanks + next];
      if (!(own < lowest * (1 - 1e-3)) || nLeft-- <= 0) break;
      visit(next, own);
    }
    isVisited[rank] = 0;
    ring.pop();
  };
  // A ring of several nodes enters the first one at any of its ranks.
  const firsts = all.slice(0, nodeSize < nRanks ? nodeSize : 1);
  for (const first of firsts) {
    nLeft = Math.max(nRanks, MAX_TRIED / firsts.length);
    visit(
      first,
      least.reduce((a, b) => a + b),
    );
  }
  return best;
}
