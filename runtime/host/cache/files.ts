/**
 * The files of the store: `points-1/<code>/<family>/<name>.<holder>`. A file has one writer at a time, whose name it
 * has; otherwise it is `free`. So several runs can write at the same time, also on cluster file systems, where two
 * writers of one file would mix their data. A family has the points that one sweep reads together, whose kinds have the
 * same names.
 */
import { randomUUID } from 'node:crypto';
import { mkdirSync, readdirSync, renameSync, statSync } from 'node:fs';
import path from 'node:path';
import { hasEnded, ownProcessName } from '../process/process-name.ts';

/** Subfolder of the folder that the user selects. Nothing outside of it is changed. */
const ROOT = 'points-1';
const FREE = 'free';
/** ms after which the writer of a file counts as dead, if its process cannot be checked. */
const FORGOTTEN = 7 * 24 * 3600 * 1000;

export interface PointFile {
  readonly path: string;
  readonly size: number;
  /** ms since 1970. Reading counts as use. */
  readonly used: number;
}

export const rootOf = (folder: string): string => path.join(folder, ROOT);

/** The files of a folder, except for those that are deleted at the same time. */
export function filesIn(folder: string): PointFile[] {
  return namesIn(folder).flatMap((name) => {
    const file = path.join(folder, name);
    try {
      const { size, mtimeMs } = statSync(file);
      return [{ path: file, size, used: mtimeMs }];
    } catch {
      return [];
    }
  });
}

export function namesIn(folder: string): string[] {
  try {
    return readdirSync(folder);
  } catch {
    return [];
  }
}

/**
 * Reserves a file that no other process writes to, usually an existing one.
 * @throws the errors of Node if none can be created.
 */
export function claimFile(folder: string, largest: number): string {
  mkdirSync(folder, { recursive: true });
  for (const file of filesIn(folder)) {
    if (file.size >= largest || !isFree(file)) continue;
    const claimed = withHolder(file.path, ownProcessName());
    try {
      renameSync(file.path, claimed);
      return claimed;
    } catch {
      // Another process has reserved it.
    }
  }
  return path.join(folder, `${randomUUID()}.${ownProcessName()}`);
}

export function releaseFile(file: string): void {
  try {
    renameSync(file, withHolder(file, FREE));
  } catch {
    // It was deleted.
  }
}

const withHolder = (file: string, holder: string): string => file.slice(0, file.lastIndexOf('.') + 1) + holder;

/** The file of a killed writer still has the writer's name. */
function isFree({ path: file, used }: PointFile): boolean {
  const holder = file.slice(file.lastIndexOf('.') + 1);
  if (holder === FREE || performance.timeOrigin - used > FORGOTTEN) return true;
  return hasEnded(holder) === true;
}
