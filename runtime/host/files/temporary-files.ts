/**
 * Temporary files beside the file that they replace when they are complete. Those of killed processes are deleted by
 * the next one.
 */

import { randomUUID } from 'node:crypto';
import {
  closeSync,
  existsSync,
  fchmodSync,
  fchownSync,
  fsyncSync,
  openSync,
  readdirSync,
  realpathSync,
  rmSync,
  type Stats,
  statSync,
  writeFileSync,
} from 'node:fs';
import path from 'node:path';
import { hasEnded, ownProcessName } from '../process/process-name.ts';
import { makeFolder } from './make-folder.ts';
import { renameOver } from './rename-over.ts';

/** ms after which the writer on another machine counts as dead. A file is written within seconds. */
const FORGOTTEN = 24 * 3600 * 1000;

/** `FILE.ID.MACHINE~PID.tmp` */
export const temporaryNameOf = (file: string): string => `${file}.${randomUUID()}.${ownProcessName()}.tmp`;

/** The name of the process is missing in files of version 0.2.0. */
const NAME = /\.?[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}(?:\.([\w-]+~\d+))?\.tmp$/;

/**
 * Deletes the files of ended processes in a folder, which may be missing. In a folder that `isShared` with other
 * programs, files without the name of a process stay.
 */
export function clearTemporaryFiles(folder: string, { isShared = false } = {}): void {
  for (const name of namesIn(folder)) {
    const found = NAME.exec(name);
    if (!found || (isShared && found[1] === undefined)) continue;
    const file = path.join(folder, name);
    try {
      if (found[1] === undefined || (hasEnded(found[1]) ?? isOld(file))) rmSync(file, { force: true });
    } catch {
      // It belongs to another user.
    }
  }
}

function namesIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder);
  } catch {
    return [];
  }
}

function isOld(file: string): boolean {
  const { mtimeMs = 0 } = statSync(file, { throwIfNoEntry: false }) ?? {};
  return performance.timeOrigin - mtimeMs > FORGOTTEN;
}

/**
 * Replaces a small file as a whole, and creates its folder if necessary. With `original`, the file keeps that owner
 * and those permissions, whatever the umask is.
 * @throws the errors of the system; the old file is then unchanged.
 */
export function replaceFile(file: string, text: string | Uint8Array, mode?: number, original?: Stats): void {
  makeFolder(path.dirname(file));
  // A link to a file elsewhere stays.
  const place = existsSync(file) ? realpathSync(file) : file;
  const temporary = temporaryNameOf(place);
  try {
    const opened = openSync(temporary, 'w', mode);
    try {
      writeFileSync(opened, text);
      if (original) copyPermissions(original, opened);
      fsyncSync(opened);
    } finally {
      closeSync(opened);
    }
    renameOver(temporary, place);
  } catch (error) {
    rmSync(temporary, { force: true });
    throw error;
  }
}

function copyPermissions({ mode, uid, gid }: Stats, opened: number): void {
  try {
    fchmodSync(opened, mode);
    fchownSync(opened, -1, gid);
    fchownSync(opened, uid, -1);
  } catch {
    // Only root can change the owner, and some file systems have no permissions.
  }
}
