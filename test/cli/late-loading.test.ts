/** What the build changes in the bundle of commands, so that they start faster, does not change what it computes. */

import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { createRequire } from 'node:module';
import { inspect } from 'node:util';
import { compileFunction } from 'node:vm';
import * as esbuild from 'esbuild';
import type { createAnalyzer } from '../../language/analyze.ts';
import type { Catalog } from '../../runtime/api/descriptor.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { lateModules } from '../../scripts/build/late-modules.mjs';

async function bundled(contents: string, setup: (build: esbuild.PluginBuild) => void): Promise<string> {
  const { outputFiles } = await esbuild.build({
    ...{ stdin: { contents, resolveDir: '.' }, bundle: true, write: false, logLevel: 'error' },
    ...{ format: 'cjs', platform: 'node', mainFields: ['module', 'main'], external: ['@napi-rs/nice'] },
    plugins: [{ name: 'late', setup }],
  });
  return outputFiles[0].text;
}

function evaluated<T>(text: string): T {
  const module = { exports: {} };
  compileFunction(text, ['module', 'require'])(module, createRequire(import.meta.url));
  return module.exports as T;
}

const written = (value: unknown): unknown =>
  JSON.parse(JSON.stringify(value, (_, part) => (typeof part === 'function' ? `a function of ${part.length}` : part)));

/** Modules that start a process or thread when they are evaluated. */
const ENTRIES =
  /(?:(?:debug|runs).main|host.(?:(?:process|threads|records).(?:runner|worker|debuggee|report-thread|point-details)|gradients.gradient-thread|torch.torch-bridge|plugins.(?:bridge|plugin-process)))\.ts$/;

interface Bundle {
  readonly builtinCatalog: Catalog;
  readonly createAnalyzer: typeof createAnalyzer;
  /** Each evaluates a module. */
  readonly modules: readonly (() => object)[];
}

describe('a bundle that evaluates modules at their first use', () => {
  let text: string;
  before(async () => {
    const files = ['runtime', 'language', 'driver', 'cli', 'library']
      .flatMap((folder) => readdirSync(folder, { recursive: true }).map((name) => `./${folder}/${name}`))
      .filter((file) => /(?<!\.d)\.ts$/.test(file) && !ENTRIES.test(file) && !/vector[\\/]kernels[\\/]/.test(file));
    const imports = files.map((file, i) => `import { load as m${i} } from ${JSON.stringify(`${file}?late`)};`);
    text = await bundled(
      `export { builtinCatalog } from './runtime/plugins/catalog.ts';
      export { createAnalyzer } from './language/analyze.ts';
      ${imports.join('\n')}
      export const modules = [${files.map((_, i) => `() => m${i}()`)}];`,
      lateModules.setup,
    );
  });

  it('evaluates each module once, without a cycle', () => {
    for (const load of evaluated<Bundle>(text).modules) assert.equal(load(), load());
  });

  it('has all kinds of the catalog with the same properties as the sources', () => {
    const { kinds } = evaluated<Bundle>(text).builtinCatalog;
    assert.equal(kinds.length, builtinCatalog.kinds.length);
    for (const [index, kind] of builtinCatalog.kinds.entries()) {
      assert.equal(kinds[index].name, kind.name);
      assert.ok('params' in kinds[index]);
      assert.deepEqual(Object.keys(kinds[index]).sort(), Object.keys(kind).sort());
      assert.deepEqual(written({ ...kinds[index] }), written(kind));
    }
  });

  it('evaluates only the kinds that a file names, and the categories that have a default', async () => {
    const { builtinCatalog, createAnalyzer } = evaluated<Bundle>(text);
    // Shows the target of a proxy without calling it.
    const used = () =>
      builtinCatalog.kinds.filter((kind) => inspect(kind, { showProxy: true, depth: 1 }).includes('summary'));
    assert.deepEqual(
      used().map(({ name }) => name),
      [],
    );
    const file = 'experiment e "A title" { allreduce 1 MiB on torus(4, 4, bandwidth: 1 GB/s) using ring }';
    const { issues } = await createAnalyzer(builtinCatalog)(file, 'file:///a.syncline');
    assert.deepEqual(issues, []);
    const added = used().filter((kind) => !['engine', 'overlap'].includes(kind.category));
    assert.deepEqual(added.map(({ name }) => name).sort(), ['ring', 'ring', 'torus']);
  });
});
