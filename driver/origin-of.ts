/** The origin that is stored with results, so that they can be reproduced. */
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Origin } from '../runtime/api/run.ts';
import { urlSpellings } from '../runtime/host/files/url-spellings.ts';
import type { Environment } from './environment.ts';
import type { SweepOptions } from './sweep-options.ts';

export function originOf(file: string, { set = [], quick }: SweepOptions, { version, cwd }: Environment): Origin {
  const values = set.map(({ name, value }) => `${name}=${value}`);
  const relative = path.isAbsolute(file) ? path.relative(cwd, file) : file;
  return { syncline: version, file: relative, ...(values.length > 0 && { set: values }), ...(quick && { quick }) };
}

/** The spellings of the URL of the file that was run. */
export const urlsOf = ({ file }: Pick<Origin, 'file'>, { cwd }: Environment): readonly string[] =>
  urlSpellings(pathToFileURL(path.resolve(cwd, file)).href);
