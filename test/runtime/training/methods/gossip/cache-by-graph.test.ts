/** Cached metrics of a graph equal those that are computed again. */
import assert from 'node:assert/strict';
import { createGraph } from '../../../../../runtime/training/methods/gossip/graph-of.ts';
import { mixingRate } from '../../../../../runtime/training/methods/gossip/mixing.ts';
import { mixingMetrics, mixingOn } from '../../../../../runtime/training/methods/gossip/mixing-params.ts';

describe('the cached mixing rate', () => {
  it('depends on the graph and the weights', () => {
    const graphs = [1, 2].map((v) =>
      createGraph(4, [
        [0, 1],
        [1, 2],
        [v, 3],
      ]),
    );
    for (const consensusStep of [0, 0, 0.5, 0]) {
      const values = { weights: 'metropolis', edgeWeights: [], consensusStep } as const;
      for (const graph of graphs)
        assert.equal(mixingMetrics(graph, values).mixingRate, mixingRate(mixingOn(graph, values)));
    }
  });
});
