/**
 * Affine maps of many samples, with vector instructions for many features. Each sum has the order of a plain loop over
 * the samples, and therefore the same bits.
 *
 * Row c of the weights has those of output c, one per feature, then its bias. `rows` are the indices of the samples.
 */
import {
  addProduct,
  createGatherRows,
  createLinearGradient,
  createSparseLinearGradient,
  createWorkspace,
  crossEntropyRows,
  type SparseLinearGradient,
  transpose,
} from '../../../base/index.ts';
import { crossEntropyDerivatives } from '../../../training/index.ts';
import { addGradients, scoreRows } from './affine-blocks.ts';

/** Number of samples that are computed together, so that they stay in a fast cache. */
const BLOCK = 128;

/** Number of weights below which copying them to the workspace takes longer than it saves. */
const FEW = 200;

/** With fewer samples, transposing the sparse gradient takes longer than skipping zeros saves. */
const MIN_SPARSE_BATCH = 8;
/** Listing the nonzero features takes as long as skipping the zeros saves in about this many epochs. */
const DENSE_EPOCHS = 8;

export interface AffineMaps {
  /** Writes the scores of `n` samples, sample after sample. */
  score(weights: Float64Array, features: Float64Array, rows: Int32Array, n: number, out: Float64Array): void;
  /**
   * Adds the mean gradient of the samples with respect to the weights to `out`, which has their shape.
   * `outputGradients` are the derivatives with respect to the scores; they are changed.
   */
  addMean(outputGradients: Float64Array, features: Float64Array, rows: Int32Array, n: number, out: Float64Array): void;
  /** Writes `decay` times the weights plus the mean gradient of the cross-entropy with a label for each of the samples. */
  writeCrossEntropy(weights: Float64Array, decay: number, samples: Samples, n: number, out: Float64Array): void;
}

export interface Samples {
  readonly features: Float64Array;
  readonly rows: Int32Array;
  readonly labels: Float64Array;
}

export function createAffineMaps(nFeatures: number, nOutputs: number): AffineMaps {
  return (nFeatures * nOutputs < FEW ? plainMaps : vectorMaps)(nFeatures, nOutputs);
}

function plainMaps(nFeatures: number, nOutputs: number): AffineMaps {
  let scores = new Float64Array(0);
  const addMean: AffineMaps['addMean'] = (outputGradients, features, rows, n, out) => {
    divide(outputGradients, n * nOutputs, n);
    addGradients(outputGradients, features, nFeatures, rows, n, out);
  };
  return {
    score: (weights, features, rows, n, out) => scoreRows(weights, features, nFeatures, rows, n, out),
    addMean,
    writeCrossEntropy(weights, decay, { features, rows, labels }, n, out) {
      writeScaled(weights, decay, out);
      if (scores.length < n * nOutputs) scores = new Float64Array(n * nOutputs);
      scoreRows(weights, features, nFeatures, rows, n, scores);
      for (let k = 0; k < n; k++) crossEntropyDerivatives(scores, labels[k], k * nOutputs, nOutputs);
      addMean(scores, features, rows, n, out);
    },
  };
}

function vectorMaps(nFeatures: number, nOutputs: number): AffineMaps {
  const width = nFeatures + 1;
  const workspace = createWorkspace({
    sums: width * nOutputs,
    transposed: (width + 1) * nOutputs,
    inputs: 1 + BLOCK * width,
    outputs: BLOCK * nOutputs,
    classes: BLOCK,
  });
  /** For the last data set. */
  let known: { readonly features: Float64Array; readonly copy: ReturnType<typeof createGatherRows> } | undefined;

  const ofOneBlock = createLinearGradient(width, nOutputs);

  let sparse: { readonly samples: Samples; nDrawn: number; gradient?: SparseLinearGradient | null } | undefined;

  /** Looks for zeros in the samples only after some epochs, so that short runs do not pay for it. */
  function sparseGradientFor(samples: Samples, n: number): SparseLinearGradient | null | undefined {
    if (sparse?.samples !== samples) sparse = { samples, nDrawn: 0 };
    if (sparse.gradient === undefined) {
      const { features, rows } = samples;
      sparse.nDrawn += n;
      if (sparse.nDrawn * nFeatures > DENSE_EPOCHS * features.length) {
        sparse.gradient = createSparseLinearGradient(features, nFeatures, nOutputs, rows.length) ?? null;
      }
    }
    return sparse.gradient;
  }
  function copy(features: Float64Array, rows: Int32Array, from: number, count: number): void {
    if (known?.features !== features) known = { features, copy: createGatherRows(features, nFeatures) };
    known.copy(rows, from, count, { of: workspace().inputs, from: 1, row: width });
  }
  /** Copies samples to the workspace, each between two 1s for the bias: it begins the scores, and ends the gradient. */
  function gather(features: Float64Array, rows: Int32Array, from: number, count: number): void {
    copy(features, rows, from, count);
    const { inputs } = workspace();
    for (let k = 0; k <= count; k++) inputs[k * width] = 1;
  }
  /** Writes the biases to `transposed`, then the weights of each feature. */
  function load(weights: Float64Array): void {
    const { sums, transposed } = workspace();
    sums.set(weights);
    transpose({ of: sums, row: width }, { of: transposed, from: nOutputs, row: nOutputs }, nOutputs, width);
    for (let c = 0; c < nOutputs; c++) transposed[c] = weights[c * width + nFeatures];
  }
  /** Writes the scores of the gathered samples to `outputs`. */
  function scoreGathered(count: number): void {
    const { transposed, inputs, outputs } = workspace();
    outputs.fill(0, 0, count * nOutputs);
    const scores = { of: outputs, row: nOutputs };
    addProduct(scores, { of: inputs, row: width }, { of: transposed, row: nOutputs }, count, width, nOutputs);
  }
  /** Adds the gradients of the gathered samples to `sums`, for the derivatives in `outputs`. */
  function addGathered(count: number): void {
    const { sums, inputs, outputs } = workspace();
    const derivatives = { of: outputs, row: 1, column: nOutputs };
    addProduct({ of: sums, row: width }, derivatives, { of: inputs, from: 1, row: width }, nOutputs, count, width);
  }
  return {
    score(weights, features, rows, n, out) {
      const { outputs } = workspace();
      load(weights);
      for (let from = 0; from < n; from += BLOCK) {
        const count = Math.min(BLOCK, n - from);
        gather(features, rows, from, count);
        scoreGathered(count);
        out.set(outputs.subarray(0, count * nOutputs), from * nOutputs);
      }
    },
    addMean(outputGradients, features, rows, n, out) {
      const { sums, outputs } = workspace();
      divide(outputGradients, n * nOutputs, n);
      sums.set(out);
      for (let from = 0; from < n; from += BLOCK) {
        const count = Math.min(BLOCK, n - from);
        gather(features, rows, from, count);
        outputs.set(outputGradients.subarray(from * nOutputs, (from + count) * nOutputs));
        addGathered(count);
      }
      out.set(sums);
    },
    writeCrossEntropy(weights, decay, samples, n, out) {
      const times = hasExactInverse(n) ? 1 / n : 1;
      const over = hasExactInverse(n) ? 1 : n;
      if (n >= MIN_SPARSE_BATCH && sparseGradientFor(samples, n)?.(weights, samples, n, { decay, times, over }, out))
        return;
      const { features, rows, labels } = samples;
      const arrays = workspace();
      const { sums, outputs, classes } = arrays;
      if (ofOneBlock && n <= BLOCK) {
        sums.set(weights);
        copy(features, rows, 0, n);
        for (let k = 0; k < n; k++) classes[k] = labels[k];
        ofOneBlock(arrays, n, decay, times, over);
        out.set(sums);
        return;
      }
      load(weights);
      writeScaled(weights, decay, sums);
      for (let from = 0; from < n; from += BLOCK) {
        const count = Math.min(BLOCK, n - from);
        gather(features, rows, from, count);
        scoreGathered(count);
        for (let k = 0; k < count; k++) classes[k] = labels[from + k];
        const scored = { scores: outputs, labels: classes, nRows: count, n: nOutputs };
        crossEntropyRows(scored, outputs, times, over);
        addGathered(count);
      }
      out.set(sums);
    },
  };
}

export function writeScaled(x: Float64Array, factor: number, out: Float64Array): void {
  for (let k = 0; k < x.length; k++) out[k] = factor * x[k];
}

/** A product with the inverse of a power of two has the same bits as a division, and takes less time. */
const hasExactInverse = (n: number): boolean => (n & (n - 1)) === 0;

function divide(values: Float64Array, count: number, by: number): void {
  const inverse = 1 / by;
  if (hasExactInverse(by)) for (let k = 0; k < count; k++) values[k] *= inverse;
  else for (let k = 0; k < count; k++) values[k] /= by;
}
