/** Copies the bundles for a run that outlives its window, because VS Code deletes an extension's folder after an update. */
import { copyFileSync, mkdirSync, rmSync, statSync, utimesSync } from 'node:fs';
import path from 'node:path';
import { cachesFolder } from '../cache/caches-folder.ts';
import { namesIn } from '../cache/files.ts';
import { sha256 } from '../cache/sha256.ts';
import { statOf } from '../files/plain-files.ts';
import { renameOver } from '../files/rename-over.ts';
import { temporaryNameOf } from '../files/temporary-files.ts';
import { compiledFolder } from '../process/load-compiled.ts';
import { errorOf } from '../records/records-file.ts';

const PROGRAMS = 'programs';
/** ms after its last use at which a copy is deleted. */
const MAX_UNUSED = 7 * 86_400_000;

/** The relative paths of the bundles that a run can load, and of the Python modules and packages. */
function filesForRuns(bundles: string): string[] {
  const names = namesIn(bundles).filter((name) => !/^(cli|client|language-client|library|mcp)\b/.test(name));
  const inPackages = names
    .filter((name) => name.startsWith('syncline_'))
    .flatMap((folder) => namesIn(path.join(bundles, folder)).map((name) => path.join(folder, name)));
  return [...names, ...inPackages].filter((name) => /\.(cjs|mjs|py)$/.test(name));
}

/**
 * Returns the path of `script` in a copy of its folder, which all runs of one build share; `script` if none can be made.
 * `now` is in ms since 1970.
 */
export function inProgramCopy(script: string, now: number): string {
  const bundles = path.dirname(script);
  // A run must survive even if results are not cached.
  const caches = compiledFolder() ?? cachesFolder({ ...process.env, SYNCLINE_CACHE: '' }, process.platform);
  if (caches === undefined) return script;
  const copies = path.join(caches, PROGRAMS);
  try {
    const names = filesForRuns(bundles);
    const stamps = names.map((name) => statSync(path.join(bundles, name))).map(({ size, mtimeMs }) => [size, mtimeMs]);
    const copy = path.join(copies, sha256(JSON.stringify([bundles, names, stamps])).slice(0, 16));
    // Cleaners of caches may have deleted single files.
    if (!names.every((name) => statOf(path.join(copy, name)))) createCopy(bundles, names, copy);
    markAsUsed(copy, now);
    removeUnused(copies, now);
    return path.join(copy, path.basename(script));
  } catch {
    return script;
  }
}

/** Keeps a copy from being deleted. Other folders are left alone. */
export function markAsUsed(folder: string, now: number): void {
  if (path.basename(path.dirname(folder)) === PROGRAMS) errorOf(() => utimesSync(folder, now / 1000, now / 1000));
}

/** Other windows see each file whole or not at all. */
function createCopy(bundles: string, names: readonly string[], copy: string): void {
  for (const name of names) {
    const target = path.join(copy, name);
    if (statOf(target)) continue;
    const partial = temporaryNameOf(target);
    mkdirSync(path.dirname(target), { recursive: true });
    copyFileSync(path.join(bundles, name), partial);
    renameOver(partial, target);
  }
}

function removeUnused(copies: string, now: number): void {
  for (const name of namesIn(copies)) {
    const copy = path.join(copies, name);
    const usedAt = statOf(copy)?.mtimeMs ?? now;
    if (now - usedAt > MAX_UNUSED) errorOf(() => rmSync(copy, { recursive: true }));
  }
}
