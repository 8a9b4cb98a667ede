/**
 * Symmetry groups that act on iterates: kinds that are the value of a parameter `group`. `Symmetry` describes a group,
 * so that densities and samplers can compare theirs; `Action` applies it to vectors.
 */

import { completeKind, type Definition, type NoParams } from './definition.ts';
import type { Descriptor, Params, ValuesOf } from './descriptor.ts';
import type { Finding } from './issue.ts';

/**
 * `Cn`: rotations of the plane by multiples of 2 pi / order. `SO2`: all rotations of the plane. Both rotate all pairs
 * of coordinates by the same angle, so a set of points in the plane rotates as a whole. `Sn`: permutations of `points`
 * points, each with `dimension / points` coordinates.
 */
export type Symmetry =
  | { readonly group: 'Cn'; readonly order: number }
  | { readonly group: 'SO2' }
  | { readonly group: 'Sn'; readonly points: number };

/** A finite group of orthogonal maps. Element 0 is the identity. */
export interface Action {
  readonly size: number;
  /**
   * Applies element `g` to the vector that begins at `from[at]`, and writes the result to `to[toAt]` and the following
   * elements. The two ranges must not overlap.
   */
  apply(g: number, from: Float64Array, at: number, to: Float64Array, toAt: number): void;
  /** The same with the inverse of `g`. */
  applyInverse(g: number, from: Float64Array, at: number, to: Float64Array, toAt: number): void;
}

/** Writes the image of a point under one element of a group. */
export type PointMap = (point: Float64Array, image: Float64Array) => void;

export interface GroupDescriptor<P extends Params = Params> extends Descriptor<P> {
  readonly category: 'group';
  /** Symmetries that together generate the group; an empty list for the trivial group. */
  symmetries(values: ValuesOf<P>): readonly Symmetry[];
  /** Requirements that this dimension does not meet. */
  requires(values: ValuesOf<P>, dimension: number): readonly Finding[];
  /** Number of elements of `action`. */
  size(values: ValuesOf<P>): number;
  /** All elements of the group. For an infinite group, a sample of evenly spaced elements, for pictures and metrics. */
  action(values: ValuesOf<P>, dimension: number): Action;
}

export function defineGroup<const P extends Params = NoParams>(
  descriptor: Definition<GroupDescriptor<P>>,
): GroupDescriptor {
  return completeKind('group', descriptor, { requires: () => [] });
}
