/**
 * Lets the type checker hold a schema and a type together at every depth. A schema that lacks a variant refuses valid
 * data, and one that lacks an optional field drops it, but `satisfies` accepts both.
 */
import type * as v from 'valibot';

/** `T` with every field required and mutable. An optional field can be `undefined`. */
export type Shape<T> = T extends readonly (infer Item)[]
  ? ShapeList<Item>
  : T extends object
    ? { -readonly [K in keyof Required<T>]: Shape<T[K]> }
    : T;

/** An interface, so that recursive types are expanded only on demand. */
interface ShapeList<Item> {
  item: Shape<Item>;
}

export type ShapeOfSchema<S extends v.GenericSchema> = Shape<v.InferOutput<S>>;

/**
 * Write `SameShape<A, B, A>`. It compiles only if each shape is assignable to the other, and the error names the path
 * of a difference.
 */
export type SameShape<A extends B, B extends C, C> = readonly [A, B, C];
