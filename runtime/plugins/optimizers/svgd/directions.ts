/** Computes the directions of the particles with the kernel and bandwidth of the settings. */
import type { BoundKind } from '../../../api/descriptor.ts';
import type { Action, GroupDescriptor } from '../../../api/group.ts';
import { equivariantKernel } from './equivariant-kernel.ts';
import type { Interaction } from './interaction.ts';
import { invariantKernel } from './invariant-kernel.ts';
import { medianBandwidth } from './median-bandwidth.ts';
import { rotationKernel } from './rotation-kernel.ts';

export interface KernelValues {
  readonly particles: number;
  readonly trueSamples: number;
  readonly kernel: 'plain' | 'invariant' | 'equivariant';
  readonly group: BoundKind<GroupDescriptor>;
  /** 0 selects the median heuristic. */
  readonly bandwidth: number;
  readonly wide?: boolean;
}

/**
 * Writes the direction of every particle to `out` and returns the bandwidth. `sources` and `scores` have (particles +
 * trueSamples) x dimension numbers, particles first.
 */
export function createDirections(
  { particles, trueSamples, kernel, group, bandwidth, wide }: KernelValues,
  action: Action,
  dimension: number,
): (sources: Float64Array, scores: Float64Array, out: Float64Array) => number {
  const cast = { nMoved: particles, nSources: particles + trueSamples, dimension, action };
  const symmetries = group.descriptor.symmetries(group.values);
  // Only this group has a mean in closed form. As a part of a product, its sampled elements are used.
  const isCircle = symmetries.length === 1 && symmetries[0].group === 'SO2';
  let interact: Interaction;
  if (kernel === 'plain') interact = equivariantKernel({ ...cast, action: trivialPartOf(action) });
  else if (isCircle) interact = rotationKernel(kernel, cast);
  else interact = kernel === 'equivariant' ? equivariantKernel(cast) : invariantKernel(cast);
  const between = kernel === 'plain' ? trivialPartOf(action) : isCircle ? 'circles' : action;
  const median = bandwidth === 0 ? medianBandwidth(particles, dimension, between, 1, wide) : null;
  return (sources, scores, out) => {
    const h = median ? median(sources) : bandwidth;
    interact(sources, scores, h, out);
    return h;
  };
}

/** Element 0 of every group is the identity. */
const trivialPartOf = (action: Action): Action => ({ ...action, size: 1 });
