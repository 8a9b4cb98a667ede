/** Forward and backward pass of blocks of samples through fully connected layers. */
import type { Layer } from '../../../api/problem.ts';
import { addProduct, createWorkspace } from '../../../base/index.ts';
import { ACTIVATION_FUNCTIONS, type Activation } from '../two-layer-network/activations.ts';

/** Each row of a layer has the weights of one output, then its bias. */
export function layersOf(widths: readonly number[]): readonly Layer[] {
  let offset = 0;
  return widths.slice(1).map((rows, i) => {
    const layer = { name: `layer${i + 1}`, offset, rows, columns: widths[i] + 1, endsWithBiases: true };
    offset += rows * layer.columns;
    return layer;
  });
}

/** Maximum number of samples per block. */
export const BLOCK = 128;

/**
 * Stores the activations of the last forward pass. A gradient consists of `begin`, `forward` and `backward` for each
 * block, and `end`; nothing else may use the workspace in between.
 */
export interface Stack {
  /** Number of values per sample in the results of `forward`: the scores, and an unused one. */
  readonly width: number;
  /** Uses these weights. The gradient begins at zero. */
  begin(x: Float64Array): void;
  /** Scores of samples of `features` with these indices, in a row each. */
  forward(features: Float64Array, samples: Int32Array, count: number): Float64Array;
  /** Adds the gradient of the last samples, from the derivatives of their losses, which have replaced the scores. */
  backward(count: number): void;
  /** Writes the gradient. */
  end(out: Float64Array): void;
}

export function createStack(layers: readonly Layer[], activation: Activation): Stack {
  const { values: activate, timesDerivatives } = ACTIVATION_FUNCTIONS[activation];
  const last = layers.length - 1;
  const nInputs = layers[0].columns - 1;
  const dimension = layers.reduce((sum, { rows, columns }) => sum + rows * columns, 0);
  // Rows have a further place, which is 1 in the inputs of a layer: the bias is then a weight.
  const perRow = Math.max(...layers.map(({ rows, columns }) => Math.max(rows + 1, columns)));
  const lengths: Record<string, number> = { weights: dimension, transposed: dimension, gradient: dimension };
  layers.forEach(({ rows, columns }, l) => {
    lengths[`inputs${l}`] = BLOCK * columns;
    lengths[`sums${l}`] = BLOCK * (rows + 1);
  });
  Object.assign(lengths, { errors: BLOCK * perRow, below: BLOCK * perRow });
  const workspace: () => Readonly<Record<string, Float64Array>> = createWorkspace(lengths);

  return {
    width: layers[last].rows + 1,
    begin(x) {
      const { weights, transposed, gradient } = workspace();
      weights.set(x);
      gradient.fill(0);
      for (const { offset, rows, columns } of layers) {
        for (let o = 0; o < rows; o++) {
          for (let j = 0; j < columns; j++) transposed[offset + j * rows + o] = x[offset + o * columns + j];
        }
      }
    },
    forward(features, samples, count) {
      const arrays = workspace();
      const { transposed, inputs0 } = arrays;
      for (let k = 0; k < count; k++) {
        const [to, from] = [k * (nInputs + 1), samples[k] * nInputs];
        for (let j = 0; j < nInputs; j++) inputs0[to + j] = features[from + j];
        inputs0[to + nInputs] = 1;
      }
      for (let l = 0; l <= last; l++) {
        const { offset, rows, columns } = layers[l];
        const [inputs, sums] = [arrays[`inputs${l}`], arrays[`sums${l}`]];
        const biases = offset + (columns - 1) * rows;
        for (let k = 0; k < count; k++) sums.set(transposed.subarray(biases, biases + rows), k * (rows + 1));
        addProduct(
          { of: sums, row: rows + 1 },
          { of: inputs, row: columns },
          { of: transposed, from: offset, row: rows },
          count,
          columns - 1,
          rows,
        );
        if (l === last) return sums;
        const next = arrays[`inputs${l + 1}`];
        activate(sums, next, 0, count * (rows + 1));
        for (let k = 0; k < count; k++) next[k * (rows + 1) + rows] = 1;
      }
      return arrays[`sums${last}`];
    },
    backward(count) {
      const arrays = workspace();
      const { weights, gradient } = arrays;
      let [errors, below] = [arrays[`sums${last}`], arrays.below];
      for (let l = last; l >= 0; l--) {
        const { offset, rows, columns } = layers[l];
        const inputs = arrays[`inputs${l}`];
        addProduct(
          { of: gradient, from: offset, row: columns },
          { of: errors, row: 1, column: rows + 1 },
          { of: inputs, row: columns },
          rows,
          count,
          columns,
        );
        if (l === 0) return;
        below.fill(0, 0, count * columns);
        addProduct(
          { of: below, row: columns },
          { of: errors, row: rows + 1 },
          { of: weights, from: offset, row: columns },
          count,
          rows,
          columns - 1,
        );
        timesDerivatives(arrays[`sums${l - 1}`], inputs, 0, count * columns, below);
        [errors, below] = [below, below === arrays.below ? arrays.errors : arrays.below];
      }
    },
    end(out) {
      out.set(workspace().gradient);
    },
  };
}
