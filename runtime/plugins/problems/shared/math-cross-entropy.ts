/**
 * `crossEntropyRows` and `crossEntropyLosses` with the bits of `Math.exp` on every engine, for the problems whose stored
 * runs depend on them.
 */
import { crossEntropyLosses, crossEntropyRows, kernelMatchesMath } from '../../../base/index.ts';
import { crossEntropy, crossEntropyDerivatives } from '../../../training/index.ts';

/** Arrays of a workspace: `nRows` rows of `n` scores, and the class of each row. */
interface ScoredBlock {
  readonly scores: Float64Array;
  readonly labels: Float64Array;
  readonly nRows: number;
  readonly n: number;
}

/** Replaces each row by `(softmax(row) - e_label) / over * times`. */
export function mathCrossEntropyRows(block: ScoredBlock, times: number, over = 1): void {
  const { scores, labels, nRows, n } = block;
  if (kernelMatchesMath('exp')) {
    crossEntropyRows(block, scores, times, over);
    return;
  }
  for (let k = 0; k < nRows; k++) crossEntropyDerivatives(scores, labels[k], k * n, n);
  for (let i = 0; i < nRows * n; i++) scores[i] = (scores[i] / over) * times;
}

/** Writes the loss of each row, and returns the number of correct predictions. It may overwrite the scores. */
export function mathCrossEntropyLosses(block: ScoredBlock, out: Float64Array): number {
  if (kernelMatchesMath('exp')) return crossEntropyLosses(block, out);
  const { scores, labels, nRows, n } = block;
  let nCorrect = 0;
  for (let k = 0; k < nRows; k++) {
    let best = 0;
    for (let c = 1; c < n; c++) if (scores[k * n + c] > scores[k * n + best]) best = c;
    if (best === labels[k]) nCorrect++;
    out[k] = crossEntropy(scores, labels[k], k * n, n);
  }
  return nCorrect;
}
