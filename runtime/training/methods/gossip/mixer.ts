/** The iterates of all workers and their average with the neighbours, with SIMD instructions where they pay off. */

import { currentDevice } from '../../../api/device/device.ts';
import { addScaled } from '../../../api/device/formulas.ts';
import { newVector } from '../../../api/device/vectors.ts';
import { arenaOf, integersIn, residentArrays } from '../../../base/vector/resident.ts';
import { type Mixing, mix } from './mixing.ts';

/** Shorter rows take less time in plain loops. */
const MIN_DIMENSION = 8;

/** Both matrices have one row per worker. */
export interface Mixer {
  readonly x: Float64Array;
  readonly input: Float64Array;
  /** `input = x - rate input`: replaces gradients by the iterates after a step. */
  descend(rate: number): void;
  /** `x = W input`, with the same bits as `mix`. */
  mix(): void;
}

export function createMixer(mixing: Mixing, dimension: number): Mixer {
  const { nNodes, start, neighbours } = mixing.graph;
  const n = nNodes * dimension;
  if (dimension < MIN_DIMENSION || currentDevice()) return plainMixer(mixing, dimension, newVector(n), newVector(n));
  const { x, input, own, weights, starts, senders } = residentArrays({
    x: n,
    input: n,
    own: nNodes,
    weights: neighbours.length,
    starts: Math.ceil(start.length / 2),
    senders: Math.ceil(neighbours.length / 2),
  });
  const kernels = arenaOf(x)?.kernels;
  if (!kernels) return plainMixer(mixing, dimension, x, input);
  own.set(mixing.own);
  weights.set(mixing.weights);
  integersIn(starts, start.length).set(start);
  integersIn(senders, neighbours.length).set(neighbours);
  const graph = [starts, senders, own, weights].map(({ byteOffset }) => byteOffset);
  return {
    x,
    input,
    descend: (rate) => kernels.descend(x.byteOffset, input.byteOffset, rate, n),
    mix: () => kernels.mixRows(input.byteOffset, x.byteOffset, dimension, nNodes, ...graph),
  };
}

function plainMixer(mixing: Mixing, dimension: number, x: Float64Array, input: Float64Array): Mixer {
  return {
    x,
    input,
    descend: (rate) => addScaled(input, x, -rate, input),
    mix: () => mix(mixing, input, x, dimension),
  };
}
