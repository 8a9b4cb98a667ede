/** Follows symbolic links, so that two paths of one file can be recognized. */
import { realpathSync } from 'node:fs';
import { fileURLToPath, pathToFileURL } from 'node:url';

/** `undefined` if the URI names no existing file. */
export function resolveLinks(uri: string): string | undefined {
  try {
    return pathToFileURL(realpathSync.native(fileURLToPath(uri))).href;
  } catch {
    return undefined;
  }
}
