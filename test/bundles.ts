/**
 * The shipped bundles, for tests that start processes, because loading all sources takes ten times as long. They are
 * built on the first use in a test file if a source has changed.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, rmSync, statSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import type { PluginRef } from '../runtime/api/plugin.ts';
import { createPluginHost, type PluginHost } from '../runtime/host/plugins/plugin-host.ts';
import { HANG_LIMIT } from './hang-limit.ts';

const PARTS = [
  'cli',
  'library',
  'mcp',
  'server',
  'engine',
  'runner',
  'worker',
  'pool-worker',
  'gradient-thread',
  'point-details',
  'report-thread',
  'detached-run',
  'debug-adapter',
  'debuggee',
  'plugin-bridge',
  'plugin-process',
  'plugin-hooks',
  'plugin',
  'torch-bridge',
  'torch-server',
];
const SOURCES = ['runtime', 'language', 'driver', 'server', 'cli', 'library'];

let isBuilt = false;

/** Path of a bundle. */
export function bundle(name: string): string {
  if (!isBuilt) buildWhile(isStale, PARTS);
  isBuilt = true;
  return path.resolve('dist', name);
}

/** Type declarations of the package, in dist/types. */
export function buildDeclarations(): void {
  // The build writes this file last.
  buildWhile(() => isOlderThanSources(['dist/types/client/api.d.cts']), ['types']);
}

const LOCK = 'out/building';

/** Test files run in parallel, and only one may write the bundles. */
function buildWhile(isNeeded: () => boolean, parts: readonly string[]): void {
  while (isNeeded()) {
    mkdirSync(path.dirname(LOCK), { recursive: true });
    try {
      mkdirSync(LOCK);
    } catch {
      const begun = statSync(LOCK, { throwIfNoEntry: false })?.mtimeMs;
      // A build that was killed leaves its lock.
      if (begun && Date.now() - begun > HANG_LIMIT) rmSync(LOCK, { recursive: true, force: true });
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 100);
      continue;
    }
    try {
      // Another process may have finished the build in the meantime.
      if (isNeeded())
        execFileSync(process.execPath, ['scripts/build/build.mjs', ...parts], {
          stdio: ['ignore', 'ignore', 'inherit'],
        });
    } finally {
      rmSync(LOCK, { recursive: true, force: true });
    }
    return;
  }
}

function isStale(): boolean {
  return isOlderThanSources(
    PARTS.map((part) => ['cjs', 'mjs', 'js', 'py'].map((end) => `dist/${part}.${end}`).find(existsSync)),
  );
}

/** Whether a file is missing, or a source is newer than the oldest bundle. */
function isOlderThanSources(files: readonly (string | undefined)[]): boolean {
  const times = files.map((file) => file && statSync(file, { throwIfNoEntry: false })?.mtimeMs);
  const oldest = Math.min(...times.map((time) => time || 0));
  const sources = SOURCES.flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((file) => path.join(folder, file)),
  );
  return ['package-lock.json', 'scripts/build/build.mjs', 'scripts/build/bundles.mjs', ...sources].some(
    (file) => statSync(file).mtimeMs > oldest,
  );
}

export function hostFromBundles(): PluginHost {
  return createPluginHost({
    bridgePath: bundle('plugin-bridge.cjs'),
    processPath: bundle('plugin-process.cjs'),
    execArgv: [],
  });
}

export const FIXTURES = pathToFileURL(path.resolve('test/fixtures/plugins')).href;

/** The end of the message for an exception in this line of a fixture. */
export const atFixture = (name: string, line: number): string =>
  `(at ${path.resolve('test/fixtures/plugins', name).replaceAll(path.sep, '/')}:${line})`;

export const fixture = (name: string, from = `${FIXTURES}/`): PluginRef => ({ module: `./${name}`, from });
