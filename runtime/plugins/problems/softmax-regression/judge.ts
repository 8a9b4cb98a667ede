/**
 * Evaluates a whole data set. The result is kept, because a gradient of all samples at the same iterate needs the same
 * scores.
 */
import type { Dataset } from '../../../api/oracles.ts';
import { crossEntropy, isSameVector } from '../../../training/index.ts';
import { mapsFor } from './sparse-maps.ts';

export interface Judgement {
  /** Mean cross-entropy. */
  readonly loss: number;
  readonly accuracy: number;
  /** Derivatives of the cross-entropy with respect to the scores: samples x classes. */
  readonly outputGradients: Float64Array;
}

/** Returns the same object each time. */
export function createJudge(data: Dataset, nClasses: number) {
  const { nSamples, nFeatures, labels } = data;
  const everyone = Int32Array.from({ length: nSamples }, (_, i) => i);
  const { affine, features } = mapsFor(data, nClasses);
  const outputGradients = new Float64Array(nSamples * nClasses);
  const at = new Float64Array(nClasses * (nFeatures + 1)).fill(Number.NaN);
  const judgement = { loss: 0, accuracy: 0, outputGradients };
  return (x: Float64Array): Judgement => {
    if (isSameVector(x, at)) return judgement;
    at.set(x);
    affine.score(x, features, everyone, nSamples, outputGradients);
    let loss = 0;
    let right = 0;
    for (let i = 0; i < nSamples; i++) {
      const from = i * nClasses;
      let best = 0;
      for (let c = 1; c < nClasses; c++) if (outputGradients[from + c] > outputGradients[from + best]) best = c;
      if (best === labels[i]) right++;
      loss += crossEntropy(outputGradients, labels[i], from, nClasses) / nSamples;
    }
    judgement.loss = loss;
    judgement.accuracy = right / nSamples;
    return judgement;
  };
}
