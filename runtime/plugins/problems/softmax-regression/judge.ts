/**
 * Evaluates a whole data set. The result is kept, because a gradient of all samples at the same iterate needs the same
 * scores.
 */
import type { Dataset } from '../../../api/oracles.ts';
import { createWorkspace, crossEntropyLosses, crossEntropyRows } from '../../../base/index.ts';
import { isSameVector } from '../../../training/index.ts';
import { mapsFor } from './sparse-maps.ts';

export interface Judgement {
  /** Mean cross-entropy. */
  readonly loss: number;
  readonly accuracy: number;
}

export interface Judge {
  evaluate(x: Float64Array): Judgement;
  /** Writes the derivatives of the cross-entropy with respect to the scores: samples x classes. */
  differentiate(x: Float64Array, out: Float64Array): void;
}

/** Samples whose scores are copied to the workspace together. */
const BLOCK = 256;

export function createJudge(data: Dataset, nClasses: number): Judge {
  const { nSamples, nFeatures } = data;
  const everyone = new Int32Array(nSamples).map((_, i) => i);
  const { affine, features } = mapsFor(data, nClasses);
  const allScores = new Float64Array(nSamples * nClasses);
  const at = new Float64Array(nClasses * (nFeatures + 1)).fill(Number.NaN);
  const losses = new Float64Array(Math.min(BLOCK, nSamples));
  const workspace = createWorkspace({ scores: losses.length * nClasses, labels: losses.length });
  let judgement: Judgement | undefined;

  function score(x: Float64Array): void {
    if (isSameVector(x, at)) return;
    at.set(x);
    affine.score(x, features, everyone, nSamples, allScores);
    judgement = undefined;
  }
  function loadBlock(from: number) {
    const { scores, labels } = workspace();
    const nRows = Math.min(BLOCK, nSamples - from);
    scores.set(allScores.subarray(from * nClasses, (from + nRows) * nClasses));
    labels.set(data.labels.subarray(from, from + nRows));
    return { scores, labels, nRows, n: nClasses };
  }
  return {
    evaluate(x) {
      score(x);
      if (judgement) return judgement;
      let loss = 0;
      let nCorrect = 0;
      for (let from = 0; from < nSamples; from += BLOCK) {
        const block = loadBlock(from);
        nCorrect += crossEntropyLosses(block, losses);
        for (let k = 0; k < block.nRows; k++) loss += losses[k] / nSamples;
      }
      judgement = { loss, accuracy: nCorrect / nSamples };
      return judgement;
    },
    differentiate(x, out) {
      score(x);
      for (let from = 0; from < nSamples; from += BLOCK) {
        const block = loadBlock(from);
        crossEntropyRows(block, block.scores, 1);
        out.set(block.scores.subarray(0, block.nRows * nClasses), from * nClasses);
      }
    },
  };
}
