/**
 * The `.jsonl` files of a folder, or a single file. Unfinished files have another extension. @throws UsageError if
 * neither exists.
 */
import { readdirSync, statSync } from 'node:fs';
import path from 'node:path';
import { UsageError } from '../../driver/environment.ts';

export function recordFilesAt(place: string, cwd: string): string[] {
  try {
    const names = readdirSync(path.resolve(cwd, place)).filter((name) => name.endsWith('.jsonl'));
    return names.sort().map((name) => path.join(place, name));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOTDIR') return [place];
    throw new UsageError(`there is no folder or file \`${place}\``);
  }
}

/**
 * What `--out` has written into a folder, without the shards beside it; or a single file. @throws UsageError if there
 * is nothing to print.
 */
export function resultFilesAt(place: string, cwd: string): string[] {
  if (!statSync(path.resolve(cwd, place), { throwIfNoEntry: false })?.isDirectory()) return [place];
  const files = recordFilesAt(place, cwd);
  const whole = files.filter((name) => !/\.\d+-of-\d+\.jsonl$/.test(name));
  // A running or killed command has only the points that it has finished, or before the first one, only curves.
  const names = readdirSync(path.resolve(cwd, place));
  const killed = names
    .filter(
      (name) =>
        name.endsWith('.unfinished') ||
        (name.endsWith('.curves') && !names.includes(name.replace(/curves$/, 'unfinished'))),
    )
    .map((name) => path.join(place, name))
    .filter((name) => !whole.includes(name.replace(/\w+$/, 'jsonl')));
  if (whole.length + killed.length > 0) return [...whole, ...killed.sort()];
  if (files.length === 0) throw new UsageError(`there are no results in \`${place}\`: expected .jsonl files`);
  throw new UsageError(`\`${place}\` has only shards; merge them with \`syncline merge ${place}\``);
}
