/** Paths between all pairs of ranks that load the links evenly: a message may be divided among several, also longer ones. */
import type { Network } from '../../api/network.ts';
import type { Paths } from '../../api/schedule.ts';
import { collectiveLowerBound } from '../bounds/collective-bound.ts';
import { createPathList } from '../build/path-list.ts';
import { balanceLinks } from './balance-links.ts';
import { cheapestHops } from './cheapest-hops.ts';

export interface PairPaths {
  /** The number of units into which each message is split. */
  readonly nUnits: number;
  /** By `src nRanks + dst`: the paths of the message, whose weights add up to `nUnits`. */
  readonly ofPairs: readonly (readonly { readonly path: number; readonly weight: number }[])[];
  readonly paths: Paths;
}

/** The search takes up to a second on this many ranks and links. */
export const MAX_RANKS_OF_PATHS = 32;
export const MAX_LINKS_OF_PATHS = 512;
/** Paths of single units that the search finds in each pass. */
const MAX_UNITS = 6000;

/** `sizeFor`: of the messages to a rank, in any unit; at least 0. */
export function packPaths(network: Network, sizeFor: (dst: number) => number): PairPaths {
  const { nRanks, nLinks } = network.shape;
  const ranks = Array.from({ length: nRanks }, (_, rank) => rank);
  const pairs = ranks.flatMap((src) => ranks.filter((dst) => dst !== src && sizeFor(dst) > 0).map((dst) => [src, dst]));
  const most = Math.max(...ranks.map(sizeFor));
  const withoutLatency = { ...network, latency: new Float64Array(nLinks) };
  const found =
    pairs.length === 0
      ? []
      : balanceLinks<readonly number[]>({
          bandwidth: network.bandwidth,
          sizes: pairs.map(([, dst]) => sizeFor(dst)),
          units: [1, 2, 6, 24].filter((n) => n * pairs.length <= MAX_UNITS),
          least: collectiveLowerBound(
            withoutLatency,
            'allToAll',
            most * nRanks,
            ranks.map((rank) => sizeFor(rank) / most),
          ),
          cheapest: (prices, message) => {
            const [src, dst] = pairs[message];
            const { cost, pathOf } = cheapestHops(network, prices, [src]);
            if (!Number.isFinite(cost[src * nRanks + dst])) return undefined;
            const links = pathOf(src, dst);
            return { item: links, links };
          },
        });
  if (!found) throw new Error('expected a path between every two ranks, found none');
  const list = createPathList(nLinks);
  const ofPairs: PairPaths['ofPairs'][number][] = Array.from({ length: nRanks * nRanks }, () => []);
  pairs.forEach(([src, dst], message) => {
    ofPairs[src * nRanks + dst] = found[message].map(({ item: [first, ...rest], weight }) => ({
      path: rest.length === 0 ? first : list.add(first, rest),
      weight,
    }));
  });
  return { nUnits: found[0]?.reduce((sum, { weight }) => sum + weight, 0) ?? 1, ofPairs, paths: list.finish() };
}
