import assert from 'node:assert/strict';
import { runToEnd } from '../../../../../runtime/base/numbers/run-to-end.ts';
import { treeSchedule } from '../../../../../runtime/collectives/build/tree-schedule.ts';
import { provedBySymmetry } from '../../../../../runtime/collectives/proof/prove-by-symmetry.ts';
import { simulateAnalytic, simulateWritten } from '../../../../../runtime/engines/analytic.ts';
import { reduceToOneRank } from '../../../../../runtime/engines/orbits.ts';
import { buildGrid } from '../../../../../runtime/networks/build/grid.ts';
import { growTrees } from '../../../../../runtime/plugins/algorithms/multitree/grow-trees.ts';
import { translatedTrees } from '../../../../../runtime/plugins/algorithms/multitree/translated-trees.ts';

const LINK = { bandwidth: 1e9, latency: 1e-6, interfaces: 0 };
const RULES = [
  { rule: 'untilStuck', sortRoots: false },
  { rule: 'paper', sortRoots: true },
] as const;

describe('MultiTree from the tree of rank 0', () => {
  for (const dims of [[2], [7], [2, 2], [4, 4], [5, 6], [3, 1, 4], [3, 2, 4], [2, 2, 2, 2]]) {
    it(`gives the same trees and times as growing all trees, on a torus of ${dims.join(' x ')}`, () => {
      for (const interfaces of [0, 1, 3]) {
        const wrap = dims.some((side) => side > 2);
        const network = buildGrid(dims, wrap, { ...LINK, interfaces });
        for (const options of RULES) {
          const { symmetry, ...trees } = translatedTrees(network, options)!;
          assert.deepEqual(trees, growTrees(network, options));
          const schedule = { ...treeSchedule(network, trees), symmetry };
          assert.ok(runToEnd(provedBySymmetry(schedule, network)));
          const reduced = reduceToOneRank(network, schedule)!;
          for (const order of ['arrival', 'step'] as const) {
            const whole = simulateAnalytic(network, schedule, 1e5, { order });
            const { time, linkBusy } = simulateWritten(reduced.network, reduced.written, 1e5, { order });
            assert.deepEqual([time, reduced.perLink(linkBusy)], [whole.time, whole.linkBusy]);
          }
        }
      }
    });
  }

  it('does not apply to a mesh', () => {
    assert.equal(translatedTrees(buildGrid([3, 3], false, LINK), RULES[0]), undefined);
  });

  it('is not reduced to one rank if a path has several links, or an unknown one', () => {
    const network = buildGrid([5], true, LINK);
    const trees = translatedTrees(network, RULES[0])!;
    for (const links of [Int32Array.of(1, 3), Int32Array.of(99)]) {
      const paths = { start: Int32Array.of(0, links.length), links };
      const schedule = { ...treeSchedule(network, trees), symmetry: trees.symmetry, paths };
      assert.equal(runToEnd(provedBySymmetry(schedule, network)), false);
      assert.equal(reduceToOneRank(network, schedule), undefined);
    }
  });
});
