/** File operations that never follow a symbolic link, because a store can come from a stranger's repository. */
import { constants, lstatSync, openSync, readFileSync, rmSync, type Stats, writeFileSync } from 'node:fs';
import { renameOver } from '../files/rename-over.ts';
import { temporaryNameOf } from '../files/temporary-files.ts';

/** `undefined` if there is no such entry, or it cannot be reached. */
export function statOf(file: string): Stats | undefined {
  try {
    return lstatSync(file, { throwIfNoEntry: false });
  } catch {
    return undefined;
  }
}

/** `undefined` for anything but a readable regular file. */
export function readPlain(file: string): string | undefined {
  try {
    return statOf(file)?.isFile() ? readFileSync(file, 'utf8') : undefined;
  } catch {
    return undefined;
  }
}

/** Readers see the old or the new text, never a part. */
export function writePlain(file: string, text: string): void {
  const temporary = temporaryNameOf(file);
  try {
    writeFileSync(temporary, text, { flag: 'wx' });
    renameOver(temporary, file);
  } catch (error) {
    rmSync(temporary, { force: true });
    throw error;
  }
}

/** Returns a file descriptor. */
export function openToAppend(file: string): number {
  if (statOf(file)?.isFile() === false) rmSync(file);
  return openSync(file, constants.O_WRONLY | constants.O_APPEND | constants.O_CREAT | constants.O_NOFOLLOW);
}
