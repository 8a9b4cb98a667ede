/** The derivatives of the mean logistic loss of a batch, with the bits of `Math.exp`, on any arrays. */
import { copyNumbers } from './copy-numbers.ts';
import { kernelMatchesMath } from './matches-math.ts';
import { scratchMemory, scratchPointer } from './scratch.ts';

/** Samples that are copied together, in the fastest cache. */
const BLOCK = 1024;
/** With fewer samples, the copies take longer than the kernel saves. */
const MIN_LENGTH = 12;

/** Replaces `count` scores by the derivatives of their mean logistic loss. The label 1 is the positive class. */
export function meanLogisticDerivatives(scores: Float64Array, labels: Float64Array, count: number): void {
  const scratch = count >= MIN_LENGTH && kernelMatchesMath('exp') && scratchMemory();
  if (!scratch) {
    for (let k = 0; k < count; k++) {
      const sign = labels[k] === 1 ? 1 : -1;
      scores[k] = -sign / (1 + Math.exp(sign * scores[k])) / count;
    }
    return;
  }
  for (let from = 0; from < count; from += BLOCK) {
    const n = Math.min(BLOCK, count - from);
    copyNumbers(scores, from, scratch.numbers, 0, n);
    copyNumbers(labels, from, scratch.numbers, BLOCK, n);
    scratch.kernels.logisticDerivatives(scratchPointer(0), scratchPointer(BLOCK), n, count);
    copyNumbers(scratch.numbers, 0, scores, from, n);
  }
}
