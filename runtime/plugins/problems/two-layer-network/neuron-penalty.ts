/** The penalty on the neurons of a network with one hidden layer: the sum of the products of their inner and outer norms. */
import type { NetworkSizes } from './network.ts';

export interface NeuronPenalty {
  at(x: Float64Array): number;
  /** Adds the gradient to `out`. A neuron with a norm of 0 gets the subgradient 0. */
  addGradient(x: Float64Array, out: Float64Array): void;
}

export function createNeuronPenalty(
  { nFeatures, hidden, outputs }: Pick<NetworkSizes, 'nFeatures' | 'hidden' | 'outputs'>,
  factor: number,
): NeuronPenalty {
  const outer = hidden * nFeatures;
  const innerNorm = (x: Float64Array, neuron: number): number => stridedNorm(x, neuron * nFeatures, nFeatures, 1);
  const outerNorm = (x: Float64Array, neuron: number): number => stridedNorm(x, outer + neuron, outputs, hidden);
  return {
    at(x) {
      let sum = 0;
      for (let j = 0; j < hidden; j++) sum += innerNorm(x, j) * outerNorm(x, j);
      return factor * sum;
    },
    addGradient(x, out) {
      for (let j = 0; j < hidden; j++) {
        const w = innerNorm(x, j);
        const v = outerNorm(x, j);
        if (w === 0 || v === 0) continue;
        for (let i = j * nFeatures; i < (j + 1) * nFeatures; i++) out[i] += factor * v * (x[i] / w);
        for (let i = outer + j; i < outer + outputs * hidden; i += hidden) out[i] += factor * w * (x[i] / v);
      }
    },
  };
}

function stridedNorm(x: Float64Array, from: number, count: number, stride: number): number {
  let squared = 0;
  for (let k = 0; k < count; k++) squared += x[from + k * stride] ** 2;
  return Math.sqrt(squared);
}
