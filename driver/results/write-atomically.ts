/** Writes files atomically: a file is complete or does not exist, even if the process is killed or the disk is full. */

import { link, open, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { makeFolder } from '../../runtime/host/files/make-folder.ts';
import { renameOver } from '../../runtime/host/files/rename-over.ts';
import { clearTemporaryFiles, temporaryNameOf } from '../../runtime/host/files/temporary-files.ts';
import { notWritten } from '../system-errors.ts';

export interface WriteOptions {
  /** Does not replace an existing file. */
  readonly isNew?: boolean;
}

/**
 * `content` may be in pieces, because a large one has more characters than a string can hold. Creates the folder if
 * necessary. Returns `false` if `isNew` is set and the file exists.
 * @throws UsageError for permanent failures, TryAgainError for temporary ones.
 */
export async function writeAtomically(
  file: string,
  content: string | Uint8Array | Iterable<string>,
  { isNew = false }: WriteOptions = {},
): Promise<boolean> {
  const unfinished = temporaryNameOf(file);
  try {
    makeFolder(path.dirname(file));
    const handle = await open(unfinished, 'w');
    try {
      await writeFile(handle, content);
      await handle.sync();
    } finally {
      await handle.close();
    }
    const isPlaced = isNew ? await placeNew(unfinished, file) : undefined;
    if (isPlaced !== undefined) {
      await rm(unfinished);
      return isPlaced;
    }
    renameOver(unfinished, file);
    return true;
  } catch (error) {
    await rm(unfinished, { force: true }).catch(() => {});
    throw notWritten(`\`${path.dirname(file)}\``, error);
  }
}

/**
 * Uses a hard link, because renaming would replace an existing file. `undefined` if the file system has no hard links.
 */
async function placeNew(unfinished: string, file: string): Promise<boolean | undefined> {
  try {
    await link(unfinished, file);
    return true;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EEXIST' ? false : undefined;
  }
}

/**
 * For use before a long run: creates the folder, and deletes what killed processes have left in it. @throws as
 * `writeAtomically` does.
 */
export async function refuseUnwritable(folder: string): Promise<void> {
  const tried = temporaryNameOf(path.join(folder, 'try'));
  try {
    makeFolder(folder);
    clearTemporaryFiles(folder);
    await (await open(tried, 'w')).close();
    await rm(tried);
  } catch (error) {
    throw notWritten(`\`${folder}\``, error);
  }
}
