/**
 * Reports changes of the files in a folder. It polls, because `fs.watch` loses a folder or file that is replaced, and
 * sees no writes of other machines.
 */
import { readdir, stat } from 'node:fs/promises';
import path from 'node:path';

/** ms of waiting for each entry, so that a large folder takes a small share of a core. */
const WAIT_PER_ENTRY = 5;

/** `folder` may also be missing, or a file. `interval` is in ms. Returns a function that ends the polling. */
export function pollFolder(folder: string, interval: number, onChange: () => void): () => void {
  let isStopped = false;
  async function poll(before?: string): Promise<void> {
    const stamps = await stampsIn(folder);
    if (isStopped) return;
    const now = stamps.join('\n');
    if (before !== undefined && now !== before) onChange();
    setTimeout(poll, Math.max(interval, WAIT_PER_ENTRY * stamps.length), now).unref();
  }
  void poll();
  return () => {
    isStopped = true;
  };
}

async function stampsIn(folder: string): Promise<string[]> {
  const names = await readdir(folder, { recursive: true }).catch(() => []);
  const stamps: string[] = [];
  for (const name of names.sort()) {
    const found = await stat(path.join(folder, name)).catch(() => undefined);
    stamps.push(`${name} ${found?.size} ${found?.mtimeMs} ${found?.ctimeMs}`);
  }
  return stamps;
}
