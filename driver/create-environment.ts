/** Creates the environment of commands outside of tests: built-in catalog, plugins, and bundles in a folder. */

import { availableParallelism } from 'node:os';
import path from 'node:path';
import { createAnalyzer } from '../language/analyze.ts';
import { createOverride } from '../language/override.ts';
import manifest from '../package.json' with { type: 'json' };
import { storeOf } from '../runtime/host/cache/cache-folder.ts';
import { resolveLinks } from '../runtime/host/files/resolve-links.ts';
import { createPluginHost, type PluginHost } from '../runtime/host/plugins/plugin-host.ts';
import { createTrustStore, trustFile } from '../runtime/host/plugins/trust-store.ts';
import { tellMemory } from '../runtime/host/process/tell-memory.ts';
import { builtinCatalog } from '../runtime/plugins/catalog.ts';
import type { Environment } from './environment.ts';
import { readImported, readImportedBytes, readImportedFolder } from './read-imported.ts';

/** What the command line and the library provide differently. */
export type Caller = Pick<Environment, 'stdout' | 'stderr' | 'input' | 'cwd' | 'colors' | 'interrupt' | 'catchSignals'>;

/** `folder` contains the bundles. */
export function createEnvironment(caller: Caller, folder: string): Environment {
  tellMemory();
  let override: Environment['override'] | undefined;
  return {
    ...caller,
    repository: process.env.GITHUB_WORKSPACE,
    version: manifest.version,
    catalog: builtinCatalog,
    analyze: createAnalyzer(builtinCatalog, readImported, readImportedBytes, readImportedFolder, resolveLinks),
    // Creates a second parser, so only on demand.
    override: (...given) => {
      override ??= createOverride(builtinCatalog);
      return override(...given);
    },
    plugins: { refs: [], host: hostBeside(folder) },
    trust: createTrustStore(trustFile(process.env)),
    runnerPath: path.join(folder, 'runner.cjs'),
    store: storeOf(process.env),
    templates: path.join(folder, '../templates'),
    // One core is left for other programs.
    defaultJobs: Math.max(1, availableParallelism() - 1),
  };
}

/** Starts the plugin host on first use. */
function hostBeside(folder: string): () => PluginHost {
  let host: PluginHost | undefined;
  return () => {
    host ??= createPluginHost({
      bridgePath: path.join(folder, 'plugin-bridge.cjs'),
      processPath: path.join(folder, 'plugin-process.cjs'),
    });
    return host;
  };
}
