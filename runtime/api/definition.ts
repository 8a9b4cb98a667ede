/** What the author of a kind passes to a function such as `defineTopology`. Readers get the complete descriptor. */
import type { Category, KindsByCategory } from './descriptor.ts';

type OmittableField = 'cites' | 'params' | 'metrics' | 'requires';

/** A descriptor without its category. Omit `cites`, `params`, `metrics` and `requires` if the kind has none. */
export type Definition<D> = Omit<D, 'category' | OmittableField> &
  Partial<Pick<D, OmittableField & keyof D>> &
  ThisType<D>;

/** The parameters of a kind that omits `params`. */
export type NoParams = Record<never, never>;

/** Adds the category and the omitted fields. `defaults` has the fields that only this category requires. */
export function completeKind<C extends Category>(
  category: C,
  definition: object,
  defaults: Partial<KindsByCategory[C]> = {},
): KindsByCategory[C] {
  const kind: Record<string, unknown> = { category, ...definition };
  for (const [field, empty] of Object.entries({ cites: [], params: {}, ...defaults })) {
    if (kind[field] === undefined) kind[field] = empty;
  }
  return kind as unknown as KindsByCategory[C];
}
