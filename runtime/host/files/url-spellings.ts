/** Node and Python report a file in a linked folder by the folder's real path. */
import { realpathSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

/** The URL itself, and the URL in the real folder if that differs. */
export function urlSpellings(url: string): readonly string[] {
  try {
    const { dir, base } = path.parse(fileURLToPath(url));
    const real = realpathSync(dir);
    return real === dir ? [url] : [url, pathToFileURL(path.join(real, base)).href];
  } catch {
    // The file is not in a folder on this machine, as an untitled one.
    return [url];
  }
}
