/**
 * Whether a run needs the plugins of its file. Others start faster without them, because plugins are loaded again in
 * threads of the run.
 */
import type { AnyDescriptor, Catalog } from '../../api/descriptor.ts';
import type { ExperimentPlan } from '../../api/plan.ts';
import { builtinCatalog } from '../../plugins/catalog.ts';

/** The editor asks for each experiment and each background check. */
const known = new WeakMap<Catalog, readonly AnyDescriptor[]>();

/** By identity, because a plugin can reuse the name of a newer built-in kind. */
function addedKinds(catalog: Catalog): readonly AnyDescriptor[] {
  const added =
    known.get(catalog) ?? catalog.kinds.filter((one) => builtinCatalog.find(one.category, one.name) !== one);
  known.set(catalog, added);
  return added;
}

/** `catalog` has the built-in kinds and those of the plugins. */
export function usesPlugins({ experiments }: ExperimentPlan, catalog: Catalog): boolean {
  const added = addedKinds(catalog);
  // Some built-in kinds, such as `best`, try all algorithms of the catalog.
  if (added.some(({ category }) => category === 'algorithm')) return true;
  // A machine names its GPU in its descriptor, so the plan does not show that it is used.
  if (added.some(({ category, name }) => category === 'accelerator' && builtinCatalog.find(category, name)))
    return true;
  const named = [...added, ...(catalog.functions ?? [])];
  const text = named.length > 0 ? JSON.stringify(experiments) : '';
  return named.some(({ name }) => text.includes(name));
}
