/**
 * Replaces a file by another one. Windows refuses this while a reader or a virus scanner has either open, so it is
 * tried again there.
 */
import { renameSync } from 'node:fs';

const BUSY = ['EPERM', 'EACCES', 'EBUSY'];
/** ms before each further attempt. */
const PAUSES = [10, 20, 40, 80, 160, 320, 640];

/** @throws the error of the last attempt. */
export function renameOver(
  from: string,
  to: string,
  platform: NodeJS.Platform = process.platform,
  rename: (from: string, to: string) => void = renameSync,
): void {
  for (const pause of platform === 'win32' ? PAUSES : []) {
    try {
      rename(from, to);
      return;
    } catch (error) {
      if (!BUSY.includes(String((error as NodeJS.ErrnoException).code))) throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, pause);
    }
  }
  rename(from, to);
}
