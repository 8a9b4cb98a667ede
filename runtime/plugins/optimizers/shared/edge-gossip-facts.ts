/** Facts of methods in which one edge at a time averages its ends. */
import type { OptimizerFacts } from '../../../api/method.ts';
import type { NetworkShape } from '../../../api/network.ts';

export const edgeGossipFacts = (isAccelerated: boolean): OptimizerFacts => ({
  effectiveStep: null,
  hasFlowTime: true,
  talks: 'neighbours',
  exchanges: 0,
  accepts: ['consensus'],
  // Each step changes two workers only.
  stepWork: ({ dimension }) => 4 * dimension,
  stepsUntil: (metric, value, network) => expectedActivations(metric, value, network, isAccelerated),
});

/**
 * Order of magnitude of the number of edge activations until the error has fallen to the share `value` of the initial
 * one, without building the network. On a torus of n workers, lambda2 of `gossip-params.ts` is about 20 / (n hops^2),
 * where `hops` is the diameter. The resistances are n - 1 if all edges are equal. `undefined` for metrics other than
 * the error.
 */
function expectedActivations(
  metric: string,
  value: number,
  shape: NetworkShape,
  isAccelerated: boolean,
): number | undefined {
  if (metric !== 'relativeError' || !(value > 0 && value < 1)) return undefined;
  const { nRanks } = shape;
  const hops = hopsAcross(shape);
  return Math.log(1 / value) * nRanks * Math.max(1, isAccelerated ? hops / 3 : hops ** 2 / 10);
}

/** Ranks that form no grid count as neighbours of each other, as with a common switch. */
function hopsAcross({ grid }: NetworkShape): number {
  if (!grid) return 1;
  return grid.dims.reduce((sum, side) => sum + (grid.complete ? 1 : grid.wrap ? side / 2 : side - 1), 0);
}
