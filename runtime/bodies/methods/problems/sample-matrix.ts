/** The value of `features(data)` in a loss. Its product with a vector reads the data set in place, and skips zeros. */
import type { SelectedSamples } from '../../../api/problem.ts';
import { featureMatrix } from '../../../training/methods/data/feature-matrix.ts';
import { subsetOf } from '../../../training/methods/data/split-samples.ts';
import type { Tensor } from '../tensor.ts';
import { type Backward, dependsOnWeights, gradientOf, type Tape } from './tape.ts';

const backwardOfProduct: Backward = (_, by, operands) => {
  const { data, rows } = (operands[0] as SampleMatrix).batch;
  featureMatrix(data).addRows(rows, rows.length, by.data, (gradientOf(operands[1]) as Tensor).data);
};

export class SampleMatrix implements Tensor {
  readonly batch: SelectedSamples;
  readonly rows: number;
  readonly columns: number;
  readonly isFixed = true;
  readonly sentAs = undefined;
  readonly spare = undefined;
  private dense: Float64Array | undefined;

  constructor(batch: SelectedSamples) {
    this.batch = batch;
    this.rows = batch.rows.length;
    this.columns = batch.data.nFeatures;
  }

  /** Built when another operation first reads it. It must not be changed. */
  get data(): Float64Array {
    const { data, rows } = this.batch;
    this.dense ??= (rows === featureMatrix(data).allRows ? data : subsetOf(data, rows)).features;
    return this.dense;
  }

  /** `undefined` unless the factor is a vector that fits. */
  times(factor: Tensor, tape: Tape): Tensor | undefined {
    if (factor.columns !== 1 || factor.rows !== this.columns) return undefined;
    const { data, rows } = this.batch;
    const matrix = featureMatrix(data);
    const out = tape.allocate({ rows: rows.length, columns: 1 });
    matrix.multiply(rows, rows.length, factor.data, 0, out.data);
    if (dependsOnWeights(factor)) tape.record(out, backwardOfProduct, [this, factor]);
    return out;
  }
}
