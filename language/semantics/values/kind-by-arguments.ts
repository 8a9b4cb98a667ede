/** Selects among kinds of the same name where the place expects no category: `ring` is a topology and an algorithm. */
import type { AnyDescriptor, Catalog } from '../../../runtime/api/descriptor.ts';
import { groupBy } from '../../../runtime/base/group-by.ts';

const indexes = new WeakMap<Catalog['kinds'], ReadonlyMap<string, readonly AnyDescriptor[]>>();

/**
 * The first kind that takes these arguments, otherwise the first. An argument that is given by position has no name.
 */
export function kindByArguments(
  name: string,
  names: readonly (string | undefined)[],
  { kinds }: Catalog,
): AnyDescriptor | undefined {
  const byName = indexes.get(kinds) ?? groupBy(kinds, (kind) => kind.name);
  indexes.set(kinds, byName);
  const called = byName.get(name) ?? [];
  return called.length > 1 ? (called.find((kind) => takes(kind, names)) ?? called[0]) : called[0];
}

/** Whether it has the named arguments, or needs none if none are given. */
function takes({ params }: AnyDescriptor, names: readonly (string | undefined)[]): boolean {
  if (names.length === 0) return Object.values(params).every((param) => param.default !== undefined || param.optional);
  return names.every((name) => name === undefined || Object.hasOwn(params, name));
}
