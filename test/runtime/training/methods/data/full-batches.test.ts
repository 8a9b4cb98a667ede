/** A linear model that keeps its full batch gives the same scores, labels and gradients as one that draws it again. */
import assert from 'node:assert/strict';
import type { Dataset, Relabel } from '../../../../../runtime/api/oracles.ts';
import { createStream } from '../../../../../runtime/base/random/random-stream.ts';
import { createSampler } from '../../../../../runtime/training/methods/data/data-params.ts';
import { createLinearModel, type LinearModel } from '../../../../../runtime/training/methods/data/linear-model.ts';

const DATA: Dataset = {
  nSamples: 4,
  nFeatures: 1,
  nClasses: 0,
  features: Float64Array.of(1, 2, 3, 4),
  labels: Float64Array.of(5, 6, 7, 8),
};

function resultOf(model: LinearModel, worker: number, relabel?: Relabel): readonly number[] {
  const { count, scores, labels } = model.scoreBatch(
    Float64Array.of(2),
    createStream(0, worker, 'batch'),
    worker,
    relabel,
  );
  const gradient = new Float64Array(1);
  model.addGradient(scores, gradient);
  return [...scores.subarray(0, count), ...labels.subarray(0, count), ...gradient];
}

describe('a kept full batch', () => {
  for (const split of ['shared', 'dealt'] as const) {
    it(`is drawn again after a smaller batch, other labels or another worker: ${split}`, () => {
      const sampler = createSampler(DATA, { batch: 0, split }, { nWorkers: 2, random: createStream(0, 0, 'split') });
      const keeping = createLinearModel(DATA, sampler, sampler.drawsAll);
      const drawing = createLinearModel(DATA, sampler);
      for (const batch of [0, 2, 0]) {
        sampler.select(batch);
        for (const relabel of [undefined, (label: number): number => -label, undefined])
          for (const worker of [0, 1])
            assert.deepEqual(resultOf(keeping, worker, relabel), resultOf(drawing, worker, relabel));
      }
    });
  }
});
