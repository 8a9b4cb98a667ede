/** Measures the size of the store and keeps it within its limit. The least recently used files are deleted first. */
import { rmdirSync, rmSync } from 'node:fs';
import path from 'node:path';
import { filesIn, namesIn, type PointFile, rootOf } from './files.ts';

/** The files of all versions of Syncline. */
export function storedFiles(folder: string): PointFile[] {
  const root = rootOf(folder);
  return namesIn(root).flatMap((code) =>
    namesIn(path.join(root, code)).flatMap((family) => filesIn(path.join(root, code, family))),
  );
}

export const sizeOf = (files: readonly PointFile[]): number => files.reduce((sum, { size }) => sum + size, 0);

/** Evicts down to nine tenths of the limit (B), so that not every run has to evict. */
export function evictOldest(folder: string, limit: number): void {
  const files = storedFiles(folder);
  let size = sizeOf(files);
  if (size <= limit) return;
  for (const file of files.sort((a, b) => a.used - b.used)) {
    if (size <= 0.9 * limit) break;
    remove(file.path);
    size -= file.size;
  }
}

/** Deletes all stored points, and no other files in the folder. */
export function clearStore(folder: string): void {
  rmSync(rootOf(folder), { recursive: true, force: true });
}

/** Also removes folders that become empty. */
function remove(file: string): void {
  rmSync(file, { force: true });
  try {
    rmdirSync(path.dirname(file));
    rmdirSync(path.dirname(path.dirname(file)));
  } catch {
    // The folder is not empty.
  }
}
