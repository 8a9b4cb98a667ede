/** Lays out a recorded network for a chart. */
import type { NetworkPlot, RecordedNetwork } from '../../api/network-picture.ts';
import { createLruCache } from '../../base/numbers/lru-cache.ts';
import { settledLayout } from './layout/place-network.ts';

/** A report is created many times during a run, and a force-directed layout can take seconds. */
const layouts = createLruCache<NetworkPlot['points']>(32, () => 1);

/** Adding 0 turns -0, which JSON does not keep, into 0. */
const rounded = (coordinate: number): number => Math.round(coordinate * 1e5) / 1e5 + 0;

/** `values` has a number per cable, for its colour. */
export function networkPlot(
  network: RecordedNetwork & { readonly title: string },
  values?: readonly number[],
): NetworkPlot {
  const { title, nRanks, nSwitches, ends, classes, directions, switchNames, idleRanks, grid, groups, order } = network;
  const key = JSON.stringify([nRanks, nSwitches, ends, grid, groups, order]);
  const points = layouts.get(key, () => settledLayout(network).map(([x, y]) => [rounded(x), rounded(y)]));
  return {
    title,
    nRanks,
    ends,
    classes,
    ...(directions && { directions }),
    ...(switchNames && { switchNames }),
    ...(idleRanks && { idleRanks }),
    points,
    ...(values && { values }),
  };
}
