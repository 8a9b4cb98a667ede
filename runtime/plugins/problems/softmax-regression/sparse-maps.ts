/** Affine maps that skip the zeros of a sparse data set, one output after the other. */
import type { Dataset } from '../../../api/oracles.ts';
import { crossEntropyDerivatives, featureMatrix } from '../../../training/index.ts';
import { type AffineMaps, createAffineMaps, writeScaled } from './affine-maps.ts';

/** The maps for a data set, and the features to pass to them. Sparse maps need none. */
export const mapsFor = (data: Dataset, nOutputs: number): { affine: AffineMaps; features: Float64Array } =>
  data.sparse
    ? { affine: sparseMaps(data, nOutputs), features: new Float64Array(0) }
    : { affine: createAffineMaps(data.nFeatures, nOutputs), features: data.features };

function sparseMaps(data: Dataset, nOutputs: number): AffineMaps {
  const { nFeatures } = data;
  const matrix = featureMatrix(data);
  const rowOf = (weights: Float64Array, output: number): Float64Array => weights.subarray(output * (nFeatures + 1));
  let column = new Float64Array(0);
  let scores = new Float64Array(0);
  const maps: AffineMaps = {
    score(weights, _features, rows, n, out) {
      if (column.length < n) column = new Float64Array(n);
      for (let c = 0; c < nOutputs; c++) {
        const row = rowOf(weights, c);
        matrix.multiply(rows, n, row, row[nFeatures], column);
        for (let k = 0; k < n; k++) out[k * nOutputs + c] = column[k];
      }
    },
    addMean(outputGradients, _features, rows, n, out) {
      if (column.length < n) column = new Float64Array(n);
      for (let c = 0; c < nOutputs; c++) {
        const row = rowOf(out, c);
        for (let k = 0; k < n; k++) {
          column[k] = outputGradients[k * nOutputs + c] / n;
          row[nFeatures] += column[k];
        }
        matrix.addRows(rows, n, column, row);
      }
    },
    writeCrossEntropy(weights, decay, { features, rows, labels }, n, out) {
      writeScaled(weights, decay, out);
      if (scores.length < n * nOutputs) scores = new Float64Array(n * nOutputs);
      maps.score(weights, features, rows, n, scores);
      for (let k = 0; k < n; k++) crossEntropyDerivatives(scores, labels[k], k * nOutputs, nOutputs);
      maps.addMean(scores, features, rows, n, out);
    },
  };
  return maps;
}
