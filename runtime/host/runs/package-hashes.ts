/**
 * Identifies the installed packages of a run's plugins. The hash of their `RunInput` covers only imported modules, not
 * data, WebAssembly, or what they load with `require`. The environment variables that the plugins' own files read are
 * listed with them, because they are not stored either.
 */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import * as v from 'valibot';
import type { RunInput } from '../../api/run-input.ts';
import { sha256 } from '../cache/sha256.ts';
import { readPlain, statOf } from '../files/plain-files.ts';
import { variablesReadBy } from '../plugins/read-variables.ts';
import { type PastRun, parseJson } from './past-run.ts';

/** Larger files are identified by their size. */
const MAX_BYTES = 16e6;
/** Hidden entries, other packages, and files that no program reads. */
const IGNORED = /^\.|^node_modules$|^__pycache__$|\.(?:md|map|d\.[cm]?ts)$/;

const manifestSchema = v.object({ dependencies: v.record(v.string(), v.string()) });

/** By path, because a window starts many runs. */
const known = new Map<string, { readonly stamp: string; readonly hash: string }>();

/** `PastRun.packages` for the inputs of `file`. */
export function packageHashes(file: string, inputs: readonly RunInput[] = []): PastRun['packages'] {
  const entries = inputs
    .filter(({ role }) => role === 'plugin')
    .flatMap((input) =>
      input.hash === undefined
        ? Object.entries(variablesReadBy(input.text ?? ''))
        : [[input.path, hashOfPackage(path.resolve(path.dirname(file), input.path))]],
    );
  return entries.length > 0 ? Object.fromEntries(entries) : undefined;
}

/** Covers all its files, and the manifests of its direct and indirect dependencies, which have their versions. */
function hashOfPackage(folder: string): string {
  const manifests = new Set([path.join(folder, 'package.json')]);
  for (const manifest of manifests) for (const dependency of dependenciesOf(manifest)) manifests.add(dependency);
  return sha256([folder, ...manifests].map(hashOfEntry).join());
}

/** The paths of the manifests of those that are installed. */
function dependenciesOf(manifest: string): string[] {
  const names = Object.keys(parseJson(manifestSchema, readPlain(manifest))?.dependencies ?? {});
  return names.flatMap((name) => {
    const folders = createRequire(manifest).resolve.paths(name) ?? [];
    const found = folders
      .map((folder) => path.join(folder, name, 'package.json'))
      .find((file) => statOf(file)?.isFile());
    return found ? realpathSync(found) : [];
  });
}

/** Of a file or folder; empty if it cannot be read. */
function hashOfEntry(entry: string): string {
  try {
    // Links to folders are not followed, because they can form cycles.
    if (!statOf(entry)?.isDirectory()) return hashOfFile(entry);
    const names = readdirSync(entry).filter((name) => !IGNORED.test(name));
    return sha256(JSON.stringify(names.sort().map((name) => [name, hashOfEntry(path.join(entry, name))])));
  } catch {
    return '';
  }
}

function hashOfFile(file: string): string {
  const stat = statSync(file);
  if (!stat.isFile()) return '';
  if (stat.size > MAX_BYTES) return String(stat.size);
  const stamp = `${stat.ctimeMs} ${stat.size}`;
  const before = known.get(file);
  const hash = before?.stamp === stamp ? before.hash : createHash('sha256').update(readFileSync(file)).digest('hex');
  known.set(file, { stamp, hash });
  return hash;
}
