import assert from 'node:assert/strict';
import { distancesTo } from '../../../../runtime/networks/routing/routing.ts';
import { hopsTo, linksInto } from '../../../../runtime/networks/routing/spread-path.ts';
import { buildTopology } from '../../collectives/schedule/built.ts';

describe('the distances to a rank', () => {
  it('are the same from the search of its switch as from its own', () => {
    const leaves = buildTopology('leafSpine', { leaves: 3, ranks: 2, spines: 2, bandwidth: 1 });
    const shape = { ...leaves.shape, spread: 'sourceDirect', groups: { size: 2 } } as const;
    for (const network of [leaves, { ...leaves, shape, to: leaves.to.slice() }]) {
      const [hopsOf, into] = [distancesTo(network), linksInto(network)];
      for (let dst = 0; dst < shape.nRanks; dst++) assert.deepEqual(hopsOf(dst), hopsTo(network, into, dst));
    }
  });
});
