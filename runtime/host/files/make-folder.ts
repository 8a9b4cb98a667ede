/** Creates a folder with its parents, with a useful error if that fails. */
import { accessSync, constants, existsSync, mkdirSync } from 'node:fs';
import path from 'node:path';

/** Returns the outermost folder that was missing. @throws the error of the system. */
export function makeFolder(folder: string): string | undefined {
  try {
    return mkdirSync(folder, { recursive: true });
  } catch (error) {
    // On a read-only disk, Node reports that the folder does not exist.
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') accessSync(nearestThere(folder), constants.W_OK);
    throw error;
  }
}

function nearestThere(folder: string): string {
  const around = path.dirname(folder);
  return existsSync(folder) || around === folder ? folder : nearestThere(around);
}
