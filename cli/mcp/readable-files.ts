/**
 * The files that `syncline mcp` may read: those in folders that the user has opened in the client or named on the
 * command line. A model writes the paths, so others are refused, also if an experiment imports them.
 */

import { realpath } from 'node:fs/promises';
import path from 'node:path';
import { isInside } from '../../runtime/host/files/is-inside.ts';

export interface ReadableFiles {
  /** Opened folders may change between two calls. */
  folders(): Promise<readonly string[]>;
  /** Whether a file is in one of the folders, after following links. A missing file counts by its path. */
  includes(file: string): Promise<boolean>;
}

export function readableFiles(named: readonly string[], opened: () => Promise<readonly string[]>): ReadableFiles {
  const folders = async (): Promise<readonly string[]> => [...named, ...(await opened())];
  return {
    folders,
    async includes(file) {
      const target = await realPath(file);
      const allowed = await Promise.all((await folders()).map(realPath));
      return allowed.some((folder) => isInside(folder, target));
    },
  };
}

const realPath = async (file: string): Promise<string> => {
  try {
    return await realpath(file);
  } catch {
    const parent = path.dirname(file);
    return parent === file ? file : path.join(await realPath(parent), path.basename(file));
  }
};
