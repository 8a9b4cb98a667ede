/** The origin that is stored with results, so that they can be reproduced. */
import { existsSync, realpathSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Origin } from '../runtime/api/run.ts';
import type { Environment } from './environment.ts';
import type { SweepOptions } from './sweep-options.ts';

export function originOf(file: string, { set = [], quick }: SweepOptions, { version, cwd }: Environment): Origin {
  const values = set.map(({ name, value }) => `${name}=${value}`);
  const relative = path.isAbsolute(file) ? path.relative(cwd, file) : file;
  return { syncline: version, file: relative, ...(values.length > 0 && { set: values }), ...(quick && { quick }) };
}

/** The URL of the file that was run; if its folder is reached through a link, also the URL that Node and Python report. */
export function urlsOf({ file }: Origin, { cwd }: Environment): readonly string[] {
  const { dir, base } = path.parse(path.resolve(cwd, file));
  const folders = new Set([dir, existsSync(dir) ? realpathSync(dir) : dir]);
  return [...folders].map((folder) => pathToFileURL(path.join(folder, base)).href);
}
