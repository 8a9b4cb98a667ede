/** The catalog of a run: built-in kinds, and those of its plugins, whose calls are monitored. */
import type { Catalog } from '../../api/descriptor.ts';
import type { PluginRef } from '../../api/plugin.ts';
import { builtinCatalog } from '../../plugins/catalog.ts';
import { withOwnSamples } from '../../sdk/own-samples.ts';
import { guarded, guardedFunction, type Watch } from '../../sdk/validation/guard.ts';
import { PluginFault } from '../../sdk/validation/plugin-fault.ts';
import { catalogWith, type KindsOfPlugin } from './catalog-with.ts';
import { createPluginLoader } from './load-plugin.ts';
import { pluginPaths } from './plugin-paths.ts';
import { type RequiredModule, trackRequiredModules } from './required-modules.ts';
import { LOADING } from './time-limits.ts';

export interface LoadedKinds {
  readonly catalog: Catalog;
  /** URLs of the files that were read for the plugins; `undefined` if one could not be loaded. */
  readonly files: readonly string[] | undefined;
  /** What they have loaded with `require`. The list can grow with each call. */
  readonly required: readonly RequiredModule[];
}

/** Plugins that cannot be loaded are omitted. If one of their kinds is used, the error explains why. */
export async function loadKinds(refs: readonly PluginRef[], watch: Watch): Promise<LoadedKinds> {
  const loader = createPluginLoader(pluginPaths());
  const required = trackRequiredModules();
  const reasons: string[] = [];
  const plugins: KindsOfPlugin<PluginRef>[] = [];
  for (const ref of refs) {
    try {
      watch.enter(ref.module, LOADING);
      const { kinds, functions } = await loader.load(ref).finally(() => watch.exit());
      plugins.push({
        key: ref,
        kinds: kinds.map((kind) => withOwnSamples(guarded(kind, ref.module, watch))),
        functions: functions.map((fn) => guardedFunction(fn, ref.module, watch)),
      });
    } catch (error) {
      if (!(error instanceof PluginFault)) throw error;
      reasons.push(`plugin \`${ref.module}\`: ${error.message}`);
    }
  }
  const builtin = { ...builtinCatalog, kinds: builtinCatalog.kinds.map(withOwnSamples) };
  const { catalog } = catalogWith(builtin, plugins, () => reasons[0]);
  return { catalog, files: reasons.length === 0 ? loader.allFiles() : undefined, required };
}
