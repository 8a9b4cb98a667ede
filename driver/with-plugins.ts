/**
 * Adds plugins to the environment of a command: from the command line, and from the nearest configuration
 * of a file, if it is trusted.
 */
import { existsSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { createAnalyzer } from '../language/analyze.ts';
import { createOverride } from '../language/override.ts';
import type { PluginRef } from '../runtime/api/plugin.ts';
import { atPlace } from '../runtime/base/text/place-in-message.ts';
import { resolveLinks } from '../runtime/host/files/resolve-links.ts';
import { catalogWith } from '../runtime/host/plugins/catalog-with.ts';
import { CONFIG_NAME, findConfig, type PluginConfig, readConfig, withTimeout } from '../runtime/host/plugins/config.ts';
import type { OpenPlugin, PluginHost } from '../runtime/host/plugins/plugin-host.ts';
import { withFaultsAsFindings } from '../runtime/sdk/validation/faults-as-findings.ts';
import type { FaultData } from '../runtime/sdk/validation/plugin-fault.ts';
import { type Environment, UsageError } from './environment.ts';
import { readImported, readImportedBytes, readImportedFolder } from './read-imported.ts';

/**
 * `named` are the values of `--plugin`. The configuration comes from the first of `files` that has one; without files,
 * from the working directory.
 * @throws UsageError for a plugin that cannot be loaded.
 */
export async function withPlugins(
  environment: Environment,
  named: readonly string[],
  files: readonly string[],
): Promise<Environment> {
  const { cwd, trust } = environment;
  const found = files.length > 0 ? files.map((file) => configPathOf(file, cwd)).find(Boolean) : findConfig(cwd);
  const config = found === undefined ? undefined : readConfig(found);
  const isTrusted = config !== undefined && trust.isTrusted(path.dirname(config.path));
  if (isTrusted) refuseProblems(config, cwd);
  const refs = distinct([
    ...environment.plugins.refs,
    ...named.map((module) => refOf(module, cwd)),
    ...(isTrusted ? config.plugins.map(({ ref }) => ref) : []),
  ]).map((ref) => withTimeout(ref, config));
  return withPluginRefs(environment, refs, !isTrusted && config?.plugins.length ? config : undefined);
}

/** For a command with several files. Those with the same configuration share an environment. */
export function createEnvironmentOf(
  environment: Environment,
  named: readonly string[],
): (file: string) => Promise<Environment> {
  const known = new Map<string | undefined, Promise<Environment>>();
  return (file) => {
    const config = configPathOf(file, environment.cwd);
    const found = known.get(config) ?? withPlugins(environment, named, [file]);
    known.set(config, found);
    return found;
  };
}

/** For programs that make many calls: the processes of the plugins that `use` loads end with it. */
export async function usingPlugins<T>(
  environment: Environment,
  use: (environment: Environment) => Promise<T>,
): Promise<T> {
  const loaded: Promise<OpenPlugin>[] = [];
  const open: PluginHost['open'] = (...args) => {
    const plugin = environment.plugins.host().open(...args);
    loaded.push(plugin);
    return plugin;
  };
  try {
    return await use({ ...environment, plugins: { ...environment.plugins, host: () => ({ open }) } });
  } finally {
    await Promise.all(loaded.map(async (plugin) => (await plugin).close()));
  }
}

/**
 * Adds exactly these plugins. Messages about unknown kinds name the `untrusted` configuration.
 * @throws UsageError for a plugin that cannot be loaded.
 */
export async function withPluginRefs(
  environment: Environment,
  refs: readonly PluginRef[],
  untrusted?: PluginConfig,
): Promise<Environment> {
  const { cwd, catalog } = environment;
  if (refs.length === 0 && !untrusted) return environment;
  const plugins = refs.length > 0 ? await opened(refs, environment.plugins.host()) : [];
  const { catalog: extended, clashes } = catalogWith(catalog, plugins, () => untrusted && whyMissing(untrusted, cwd));
  for (const { key, fault } of clashes) throw refusal(key, fault);
  return {
    ...environment,
    catalog: extended,
    analyze: createAnalyzer(extended, readImported, readImportedBytes, readImportedFolder, resolveLinks),
    override: (...given) => createOverride(extended)(...given),
    plugins: { ...environment.plugins, refs, files: plugins.flatMap((plugin) => plugin.files) },
  };
}

async function opened(refs: readonly PluginRef[], host: Pick<PluginHost, 'open'>) {
  const all = await Promise.all(refs.map(async (ref) => ({ ref, ...(await host.open(ref)) })));
  return all.map(({ ref, kinds, functions, fault, files = [], packageFiles = [] }) => {
    if (!kinds) throw refusal(ref, fault ?? { message: 'it did not respond' });
    return {
      key: ref,
      kinds: kinds.map(withFaultsAsFindings),
      functions,
      files: [...files, ...packageFiles].map((url) => fileURLToPath(url)),
    };
  });
}

function refusal({ module }: PluginRef, { message, hint, at }: FaultData): UsageError {
  const place = at ? atPlace(at) : '';
  return new UsageError(`plugin \`${module}\`: ${message}${place}${hint ? `; ${hint}` : ''}`);
}

/** A file of the folder, otherwise an installed package. */
function refOf(module: string, cwd: string): PluginRef {
  const from = pathToFileURL(`${cwd}${path.sep}`).href;
  if (path.isAbsolute(module)) return { module: pathToFileURL(module).href, from };
  const isBare = !module.startsWith('.');
  return { module: isBare && existsSync(path.resolve(cwd, module)) ? `./${module}` : module, from };
}

const configPathOf = (file: string, cwd: string): string | undefined =>
  findConfig(path.dirname(path.resolve(cwd, file)));

function refuseProblems({ path: file, text, problems }: PluginConfig, cwd: string): void {
  const [first] = problems;
  if (!first) return;
  const line = text.slice(0, first.span.start).split('\n').length;
  throw new UsageError(`\`${path.relative(cwd, file)}\`, line ${line}: ${first.message}`);
}

function whyMissing(untrusted: PluginConfig, cwd: string): string {
  const folder = path.relative(cwd, path.dirname(untrusted.path)) || '.';
  return `a plugin of \`${CONFIG_NAME}\` may declare it: \`syncline trust ${folder}\` allows loading it`;
}

/** Removes plugins that are named twice, such as on the command line and in a configuration. */
function distinct(refs: readonly PluginRef[]): PluginRef[] {
  const moduleLocation = ({ module, from }: PluginRef): string =>
    /^[./]/.test(module) ? new URL(module, from).href : module;
  return refs.filter((ref, r) => refs.findIndex((other) => moduleLocation(other) === moduleLocation(ref)) === r);
}
