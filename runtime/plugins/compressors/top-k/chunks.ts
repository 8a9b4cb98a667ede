/** The parts of a gradient of which the largest coordinates are sent: the whole gradient, or chunks of its layers. */

import type { Layer } from '../../../api/problem.ts';
import { layerSize } from '../../../training/index.ts';
import { keptCoordinates, type Sparsity } from '../shared/sparsity.ts';

export interface Chunks {
  /** Start of the first one in the gradient. */
  readonly offset: number;
  /** Number of coordinates together, and in each one. The last one can be shorter. */
  readonly size: number;
  readonly chunk: number;
}

/** By layer. Without chunks, the whole gradient is a single one. */
export function chunksIn(chunk: number, dimension: number, layers: readonly Layer[]): readonly Chunks[] {
  if (chunk === 0 || layers.length === 0) return [{ offset: 0, size: dimension, chunk: chunk || dimension }];
  return layers.map((layer) => ({ offset: layer.offset, size: Math.max(1, Math.round(layerSize(layer))), chunk }));
}

/** Number of coordinates that are sent. */
export function sentOf({ size, chunk }: Chunks, sparsity: Sparsity): number {
  const rest = size % chunk;
  return Math.floor(size / chunk) * keptCoordinates(sparsity, chunk) + (rest > 0 ? keptCoordinates(sparsity, rest) : 0);
}
