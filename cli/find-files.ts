/** Expands the folders among the arguments of `check`, `format` and `test` into their `.syncline` files. */
import { readdirSync, realpathSync, type Stats, statSync } from 'node:fs';
import path from 'node:path';
import { UsageError } from '../driver/environment.ts';
import { INPUT } from '../driver/load-file.ts';
import { isSynclineFile } from '../language/syncline-files.ts';

/** Installed packages, including Syncline itself, contain templates and examples. */
const PACKAGE_FOLDERS = ['node_modules', 'site-packages'];

/**
 * Without `paths`, searches the working directory. A named file or folder is never skipped, and a search adds no file
 * twice.
 * @throws UsageError if there is no file.
 */
export function findFiles(paths: readonly string[], cwd: string): readonly string[] {
  const named = paths.length > 0 ? paths : ['.'];
  const folders = named.filter((name) => name !== INPUT && targetOf(name, cwd)?.isDirectory());
  if (folders.length === 0) return named;

  const realPathOf = (file: string): string => realpathSync(path.resolve(cwd, file));
  const seen = new Set(named.filter((name) => targetOf(name, cwd)?.isFile()).map(realPathOf));
  function isNew(file: string): boolean {
    const realPath = realPathOf(file);
    const wasSeen = seen.has(realPath);
    seen.add(realPath);
    return !wasSeen;
  }
  const files = named.flatMap((name) => (folders.includes(name) ? filesBelow(name, cwd).filter(isNew) : name));
  if (files.length > 0) return files;
  const places = paths.length > 0 ? paths.map((name) => `\`${name}\``).join(', ') : 'the current folder';
  throw new UsageError(`there is no .syncline file in ${places}`);
}

/** Sorted by name. Symbolic links to folders are not followed, because they can form cycles. */
function filesBelow(folder: string, cwd: string): string[] {
  return readdirSync(path.resolve(cwd, folder), { withFileTypes: true })
    .filter(({ name }) => !name.startsWith('.') && !PACKAGE_FOLDERS.includes(name))
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .flatMap((entry) => {
      const child = path.join(folder, entry.name);
      if (entry.isDirectory()) return filesBelow(child, cwd);
      return isSynclineFile(child) && targetOf(child, cwd)?.isFile() ? [child] : [];
    });
}

/** `undefined` if the path cannot be reached; the command reports the reason when it reads a named file. */
function targetOf(name: string, cwd: string): Stats | undefined {
  try {
    return statSync(path.resolve(cwd, name));
  } catch {
    return undefined;
  }
}
