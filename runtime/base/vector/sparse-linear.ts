/**
 * The gradient of the cross-entropy of a linear model on sparse samples, such as pixels, word counts or one-hot
 * features. It skips the zeros, and has the same bits as the dense gradient.
 */
import { LONGEST_SCORED_ROW } from './cross-entropy-rows.ts';
import { arenaOf, integersIn, residentArrays } from './resident.ts';

/** With a larger fraction of nonzero features, dense matmuls are as fast. */
const MAX_DENSITY = 0.5;
/** Limits the copy of the samples to 48 MB. */
const MAX_ENTRIES = 4_000_000;

/**
 * Writes `decay` times the weights, plus the sum of the gradients of the first `count` samples `/ over * times`. Each
 * row of weights has its bias last. Returns `false` and writes nothing if a weight is not finite, because its product
 * with a zero cannot be skipped.
 */
export type SparseLinearGradient = (
  weights: Float64Array,
  samples: { readonly rows: Int32Array; readonly labels: Float64Array },
  count: number,
  scales: { readonly decay: number; readonly times: number; readonly over: number },
  out: Float64Array,
) => boolean;

/** `undefined` without kernels, or unless the features are sparse, finite and not negative. They are copied. */
export function createSparseLinearGradient(
  features: Float64Array,
  nFeatures: number,
  nOutputs: number,
  maxCount: number,
): SparseLinearGradient | undefined {
  const nSamples = features.length / nFeatures;
  const nNonzero = countNonzero(features, Math.min(MAX_ENTRIES, MAX_DENSITY * features.length));
  if (nNonzero === undefined || nOutputs > LONGEST_SCORED_ROW) return undefined;
  const width = nFeatures + 1;
  const stride = nOutputs + (nOutputs % 2);
  const { matrix, transposed, outputs, classes, batch, starts, entries } = residentArrays({
    matrix: width * nOutputs,
    transposed: width * stride,
    outputs: maxCount * nOutputs,
    classes: maxCount,
    batch: Math.ceil(maxCount / 2),
    starts: Math.ceil((nSamples + 1) / 2),
    entries: Math.ceil(1.5 * (nNonzero + nSamples)),
  });
  const kernels = arenaOf(matrix)?.kernels;
  if (!kernels) return undefined;
  const [indices, pointers] = [integersIn(batch, maxCount), integersIn(starts, nSamples + 1)];
  pointers[0] = entries.byteOffset;
  for (let i = 0; i < nSamples; i++) {
    matrix.set(features.subarray(i * nFeatures, (i + 1) * nFeatures));
    pointers[i + 1] = kernels.listNonzero(matrix.byteOffset, nFeatures, transposed.byteOffset, stride, pointers[i]);
  }
  return (weights, { rows, labels }, count, { decay, times, over }, out) => {
    matrix.set(weights);
    for (let k = 0; k < count; k++) {
      indices[k] = rows[k];
      classes[k] = labels[k];
    }
    const isDone = kernels.sparseLinearGradient(
      matrix.byteOffset,
      transposed.byteOffset,
      starts.byteOffset,
      batch.byteOffset,
      outputs.byteOffset,
      classes.byteOffset,
      count,
      width,
      nOutputs,
      decay,
      times,
      over,
    );
    if (isDone) out.set(matrix);
    return isDone !== 0;
  };
}

/** `undefined` if there are more than `limit`, or if a number is not finite or has a minus sign. */
function countNonzero(values: Float64Array, limit: number): number | undefined {
  let count = 0;
  for (let i = 0; i < values.length; i++) {
    // The inverse tells -0 from 0, and is not positive for infinity and NaN.
    if (!(1 / values[i] > 0) || (values[i] > 0 && ++count > limit)) return undefined;
  }
  return count;
}
