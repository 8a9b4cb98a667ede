/** File operations that never follow a symbolic link, because a store can come from a stranger's repository. */
import {
  closeSync,
  constants,
  lstatSync,
  openSync,
  readFileSync,
  readSync,
  rmSync,
  type Stats,
  writeFileSync,
} from 'node:fs';
import { renameOver } from './rename-over.ts';
import { temporaryNameOf } from './temporary-files.ts';

const MAX_STALE_ATTEMPTS = 4;

/** On NFS, access to a file that another machine has replaced fails with ESTALE. Opening it again finds the new file. */
export function retryIfStale<T>(access: () => T): T {
  for (let attempt = 1; ; attempt++) {
    try {
      return access();
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ESTALE' || attempt === MAX_STALE_ATTEMPTS) throw error;
    }
  }
}

/** `undefined` if there is no such entry, or it cannot be reached. */
export function statOf(file: string): Stats | undefined {
  try {
    return retryIfStale(() => lstatSync(file, { throwIfNoEntry: false }));
  } catch {
    return undefined;
  }
}

/** `undefined` for anything but a readable regular file. */
export function readPlain(file: string): string | undefined {
  try {
    return statOf(file)?.isFile() ? retryIfStale(() => readFileSync(file, 'utf8')) : undefined;
  } catch {
    return undefined;
  }
}

/** Readers see the old or the new text, never a part. */
export function writePlain(file: string, text: string | Iterable<string>): void {
  const temporary = temporaryNameOf(file);
  try {
    const opened = openSync(temporary, 'wx');
    try {
      for (const piece of typeof text === 'string' ? [text] : text) writeFileSync(opened, piece);
    } finally {
      closeSync(opened);
    }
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

export function appendPlain(file: string, text: string): void {
  const opened = openToAppend(file);
  try {
    writeFileSync(opened, text);
  } finally {
    closeSync(opened);
  }
}

/** At most `length` bytes from `start`, as text; empty for anything but a readable regular file. */
export function readPart(file: string, start: number, length: number): string {
  try {
    if (!statOf(file)?.isFile()) return '';
    const buffer = Buffer.allocUnsafe(length);
    return retryIfStale(() => {
      const opened = openSync(file, 'r');
      try {
        return buffer.toString('utf8', 0, readSync(opened, buffer, 0, length, start));
      } finally {
        closeSync(opened);
      }
    });
  } catch {
    return '';
  }
}
