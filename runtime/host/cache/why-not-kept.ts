/** Explains why new results are missing from the store. Runs continue without it, but the user should know. */
import { accessSync, constants, statfsSync } from 'node:fs';
import { makeFolder } from '../files/make-folder.ts';

/** B. With less free space, a disk counts as full. */
const FULL = 100_000;

/** One sentence; `undefined` if results can be stored. */
export function whyNotKept(folder: string): string | undefined {
  const what = `results are not kept for later runs: \`${folder}\``;
  try {
    makeFolder(folder);
    accessSync(folder, constants.W_OK);
    const { bavail, bsize } = statfsSync(folder);
    return bavail * bsize < FULL ? `${what} is on a disk that is full` : undefined;
  } catch (error) {
    return `${what} cannot be written to (${(error as NodeJS.ErrnoException).code ?? error})`;
  }
}
