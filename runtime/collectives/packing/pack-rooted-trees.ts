/**
 * Trees from one root that together carry a broadcast, or a reduce to it. Without switches, such trees reach the
 * narrowest cut between the root and any other rank (Edmonds).
 */
import type { Rooted } from '../../api/collective.ts';
import type { Network } from '../../api/network.ts';
import { cacheRecent } from '../../base/numbers/recent-results.ts';
import { rankBandwidths } from '../bounds/lower-bound.ts';
import { depthsOf, forestSchedule, type RankTree } from '../build/forest-schedule.ts';
import { createPathList } from '../build/path-list.ts';
import { balanceLinks, type Weighted } from './balance-links.ts';
import { cheapestHops } from './cheapest-hops.ts';
import { cheapestTree } from './cheapest-tree.ts';

/** The search takes up to a second on this many ranks. */
export const MAX_RANKS_OF_ROOTED = 32;
const MAX_LINKS = 512;
/** The pipeline has enough pieces if filling it takes this share of the time. */
const FILLING = 0.02;
const MAX_TRANSFERS = 40_000;

type Direction = 'broadcast' | 'reduce';

interface PathTree {
  readonly parent: Int32Array;
  /** Per rank: the links between it and its parent. */
  readonly paths: readonly (readonly number[])[];
}

interface Packed {
  readonly root: number;
  readonly trees: readonly Weighted<PathTree>[];
}

const cachedSearch = cacheRecent(search);

function packed(network: Network, direction: Direction): Packed | undefined {
  const { nRanks, nLinks } = network.shape;
  return nRanks < 2 || nRanks > MAX_RANKS_OF_ROOTED || nLinks > MAX_LINKS
    ? undefined
    : cachedSearch(network, direction);
}

function search(network: Network, direction: Direction): Packed | undefined {
  const { nRanks } = network.shape;
  const ends = [network.from, network.to].map((end) => rankBandwidths(network, end));
  const [gives, gets] = direction === 'broadcast' ? ends : ends.toReversed();
  const rateFrom = (root: number): number => Math.min(gives[root], ...gets.filter((_, rank) => rank !== root));
  const root = [...gives.keys()].reduce((best, rank) => (rateFrom(rank) > rateFrom(best) ? rank : best));
  const [trees] =
    balanceLinks<PathTree>({
      bandwidth: network.bandwidth,
      sizes: [1],
      units: nRanks <= 16 ? [1, 12, 60, 180] : [1, 12, 60],
      least: 1 / rateFrom(root),
      cheapest: (prices) => {
        const { cost, pathOf } = cheapestHops(network, prices);
        const ends = (above: number, rank: number) => (direction === 'broadcast' ? [above, rank] : [rank, above]);
        const parent = cheapestTree(
          nRanks,
          root,
          (above, rank) => cost[ends(above, rank)[0] * nRanks + ends(above, rank)[1]],
        );
        if (!parent) return undefined;
        const paths = Array.from(parent, (above, rank) =>
          above < 0 ? [] : pathOf(ends(above, rank)[0], ends(above, rank)[1]),
        );
        return { item: { parent, paths }, links: paths.flat() };
      },
    }) ?? [];
  return trees && { root, trees };
}

/** Pieces for the part of each tree; `undefined` if the network is too large for the search. */
export function piecesOfRootedTrees(network: Network, direction: Direction): number | undefined {
  const trees = packed(network, direction)?.trees;
  if (!trees) return undefined;
  const height = Math.max(...trees.map(({ item }) => Math.max(...depthsOf(item.parent))));
  const most = Math.floor(MAX_TRANSFERS / (trees.length * (network.shape.nRanks - 1)));
  return Math.max(1, Math.min(most, Math.ceil((height - 1) / FILLING)));
}

/** `undefined` if the network is too large for the search. */
export function packRootedTrees(network: Network, direction: Direction, nPieces: number): Rooted | undefined {
  const found = packed(network, direction);
  if (!found) return undefined;
  const list = createPathList(network.shape.nLinks);
  const trees = found.trees.map(({ item: { parent, paths }, weight }): RankTree => {
    const path = Int32Array.from(paths, ([first = -1, ...rest]) => (rest.length === 0 ? first : list.add(first, rest)));
    return { parent, weight, path };
  });
  return { schedule: forestSchedule(trees, nPieces, direction, list.finish()), root: found.root };
}
