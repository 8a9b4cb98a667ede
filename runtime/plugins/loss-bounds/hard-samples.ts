/** No sample of a network has a negative loss, so the samples with the largest losses often exceed a limit alone. */

import type { DatasetDescriptor } from '../../api/dataset.ts';
import type { BoundKind } from '../../api/descriptor.ts';
import { chainOf, type Layers } from '../../training/index.ts';
import { createNetworkPasses, type Loss, SMALL_BLOCK } from '../problems/network/passes.ts';
import type { LossExceeds } from './loss-bounds.ts';

export type NetworkValues = {
  readonly layers: Layers;
  readonly data: BoundKind<DatasetDescriptor>;
  readonly precision: string;
  readonly measured: number;
  readonly loss: Loss;
};

/** All samples are ranked again after the work of this many passes over them. */
const PASSES_PER_RANKING = 6;

export function createHardSampleBound({ layers, data, precision, measured, loss }: NetworkValues): LossExceeds {
  const { train } = data.descriptor.build(data.values);
  const chain = chainOf(layers, { positions: 1, channels: train.nFeatures });
  const passes = createNetworkPasses(chain, train, precision === 'single' ? Float32Array : Float64Array, loss);
  const nSamples = Math.min(measured || train.nSamples, train.nSamples);
  const order = Int32Array.from({ length: nSamples }, (_, i) => i);
  const losses = new Float64Array(nSamples);
  // A measurement adds the same terms in another order.
  const margin = 1 + 4 * (train.labels.length + 1) * Number.EPSILON;
  let untilRanking = 0;
  return (x, limit) => {
    const maxSum = limit * nSamples * margin;
    const ranks = untilRanking <= 0;
    const writeLosses = passes.sampleLossesAt(x);
    let sum = 0;
    for (let from = 0; from < nSamples && (ranks || sum <= maxSum); from += SMALL_BLOCK) {
      const block = order.subarray(from, from + SMALL_BLOCK);
      writeLosses(block, losses);
      for (const sample of block) sum += losses[sample];
      untilRanking -= block.length;
    }
    if (ranks) {
      order.sort((a, b) => losses[b] - losses[a]);
      untilRanking = PASSES_PER_RANKING * nSamples;
    }
    return sum > maxSum;
  };
}
