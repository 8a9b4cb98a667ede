/**
 * Adds plugins to the environment of a command: those named on the command line, and those of trusted configurations
 * around its files.
 */
import { existsSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { createAnalyzer } from '../language/analyze.ts';
import { createOverride } from '../language/override.ts';
import { orList } from '../language/semantics/issues.ts';
import type { PluginRef } from '../runtime/api/plugin.ts';
import { atPlace } from '../runtime/base/text/place-in-message.ts';
import { resolveLinks } from '../runtime/host/files/resolve-links.ts';
import { catalogWith } from '../runtime/host/plugins/catalog-with.ts';
import { CONFIG_NAME, findConfig, type PluginConfig, readConfig } from '../runtime/host/plugins/config.ts';
import type { PluginHost } from '../runtime/host/plugins/plugin-host.ts';
import { withFaultsAsFindings } from '../runtime/sdk/validation/faults-as-findings.ts';
import type { FaultData } from '../runtime/sdk/validation/plugin-fault.ts';
import { type Environment, UsageError } from './environment.ts';
import { readImported, readImportedBytes, readImportedFolder } from './read-imported.ts';

/**
 * `named` are the values of `--plugin`. Without `files`, the configuration of the working directory is used.
 * @throws UsageError for a plugin that cannot be loaded.
 */
export async function withPlugins(
  environment: Environment,
  named: readonly string[],
  files: readonly string[],
): Promise<Environment> {
  const { cwd, trust } = environment;
  const configs = configsOf(files.length > 0 ? files.map((file) => path.dirname(path.resolve(cwd, file))) : [cwd]);
  const trusted = configs.filter((config) => trust.isTrusted(path.dirname(config.path)));
  const untrusted = configs.filter((config) => !trusted.includes(config) && config.plugins.length > 0);
  for (const config of trusted) refuseProblems(config, cwd);
  const refs = distinct([
    ...environment.plugins.refs,
    ...named.map((module) => refOf(module, cwd)),
    ...trusted.flatMap(({ plugins }) => plugins.map(({ ref }) => ref)),
  ]);
  return withPluginRefs(environment, refs, untrusted);
}

/**
 * Adds exactly these plugins. Messages about unknown kinds name the `untrusted` configurations.
 * @throws UsageError for a plugin that cannot be loaded.
 */
export async function withPluginRefs(
  environment: Environment,
  refs: readonly PluginRef[],
  untrusted: readonly PluginConfig[] = [],
): Promise<Environment> {
  const { cwd, catalog } = environment;
  if (refs.length === 0 && untrusted.length === 0) return environment;
  const plugins = refs.length > 0 ? await opened(refs, environment.plugins.host()) : [];
  const { catalog: extended, clashes } = catalogWith(catalog, plugins, () => whyMissing(untrusted, cwd));
  for (const { key, fault } of clashes) throw refusal(key, fault);
  return {
    ...environment,
    catalog: extended,
    analyze: createAnalyzer(extended, readImported, readImportedBytes, readImportedFolder, resolveLinks),
    override: (...given) => createOverride(extended)(...given),
    plugins: { ...environment.plugins, refs, files: plugins.flatMap((plugin) => plugin.files) },
  };
}

async function opened(refs: readonly PluginRef[], host: PluginHost) {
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

function configsOf(folders: readonly string[]): PluginConfig[] {
  const found = new Set(folders.flatMap((folder) => findConfig(folder) ?? []));
  return [...found].map(readConfig);
}

function refuseProblems({ path: file, text, problems }: PluginConfig, cwd: string): void {
  const [first] = problems;
  if (!first) return;
  const line = text.slice(0, first.span.start).split('\n').length;
  throw new UsageError(`\`${path.relative(cwd, file)}\`, line ${line}: ${first.message}`);
}

function whyMissing(untrusted: readonly PluginConfig[], cwd: string): string | undefined {
  if (untrusted.length === 0) return undefined;
  const folders = untrusted.map((config) => `syncline trust ${path.relative(cwd, path.dirname(config.path)) || '.'}`);
  return `a plugin of \`${CONFIG_NAME}\` may declare it: ${orList(folders)} allows loading it`;
}

/** Removes plugins that are named twice, such as on the command line and in a configuration. */
function distinct(refs: readonly PluginRef[]): PluginRef[] {
  const moduleLocation = ({ module, from }: PluginRef): string =>
    /^[./]/.test(module) ? new URL(module, from).href : module;
  return refs.filter((ref, r) => refs.findIndex((other) => moduleLocation(other) === moduleLocation(ref)) === r);
}
