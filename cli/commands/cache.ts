/** `syncline cache`: shows the folder and size of stored points; `--clear` deletes them. */

import type { Environment, ExitCode } from '../../driver/environment.ts';
import { orNotWritten } from '../../driver/system-errors.ts';
import { formatQuantity } from '../../runtime/base/units/format.ts';
import { clearStore, sizeOf, storedFiles } from '../../runtime/host/cache/evict.ts';
import { whyNotKept } from '../../runtime/host/cache/why-not-kept.ts';

export interface CacheOptions {
  readonly clear?: boolean;
}

export function cache({ clear = false }: CacheOptions, { store, stdout, stderr }: Environment): ExitCode {
  if (!store) {
    stdout.write('The cache is off (SYNCLINE_CACHE=off).\n');
    return 0;
  }
  const { folder, limit } = store;
  const size = formatQuantity(sizeOf(storedFiles(folder)), 'B');
  if (clear) {
    orNotWritten(`\`${folder}\``, () => clearStore(folder));
    stdout.write(`${folder}: cleared ${size}\n`);
    return 0;
  }
  stdout.write(`${folder}: ${size} of at most ${formatQuantity(limit, 'B')}\n`);
  const problem = whyNotKept(folder);
  if (problem) stderr.write(`${problem}\n`);
  return problem ? 1 : 0;
}
