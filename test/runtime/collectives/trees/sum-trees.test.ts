import assert from 'node:assert/strict';
import type { Capacities } from '../../../../runtime/collectives/trees/capacities.ts';
import { findTrees, hasSeparateRoutes } from '../../../../runtime/collectives/trees/find-trees.ts';
import { sumTrees } from '../../../../runtime/collectives/trees/sum-trees.ts';
import { sample } from '../../../size.ts';
import { cabled, mi250 } from './clusters.ts';

/** The rate of an all-reduce in the unit of the cables. Fails unless every tree reaches all ranks once, in order. */
function rateOf(network: Capacities): number {
  const { trees } = sumTrees(network, findTrees(network, 16).routes!, 192);
  const load = new Map<string, number>();
  for (const { root, edges } of trees) {
    const reached = new Set([root]);
    for (const { from, to, ways } of edges) {
      assert(reached.has(from) && !reached.has(to));
      reached.add(to);
      const stops = [from, ...ways[0].switches, to];
      for (let i = 1; i < stops.length; i++) {
        for (const link of [`${stops[i - 1]} ${stops[i]}`, `${stops[i]} ${stops[i - 1]}`])
          load.set(link, (load.get(link) ?? 0) + 1);
      }
    }
    assert.equal(reached.size, network.nRanks);
  }
  return (
    trees.length / Math.max(...network.links.map((link) => (load.get(`${link.from} ${link.to}`) ?? 0) / link.bandwidth))
  );
}

describe('undirected trees through switches', () => {
  it('reach the rate that the slower of two nodes allows: its cables and NICs, over two messages for each rank', () => {
    const cables = [0, 1, 2, 3, 4, 5, 6, 7].flatMap((gpu) => [
      [gpu, 16, 300] as const,
      [gpu, 18, 25] as const,
      [8 + gpu, 17, 450] as const,
      [8 + gpu, 18, 50] as const,
    ]);
    const most = (8 * 325 + 8 * 25) / 16;
    const rate = rateOf(cabled(16, 3, cables));
    assert(rate > 0.99 * most && rate <= most * (1 + 1e-9), `found ${rate}`);
  });

  it('reach on two nodes of MI250 half the published rate of an all-gather', () => {
    const rate = rateOf(mi250(2));
    assert(rate > (0.99 * 354.13) / 2 && rate < 354.14 / 2, `found ${rate}`);
  });

  it('give every port of the switch between nodes of MI250 one partner', () => {
    for (const nNodes of sample([2, 3], 2)) assert(hasSeparateRoutes(findTrees(mi250(nNodes), 16)), `${nNodes} nodes`);
  });
});
