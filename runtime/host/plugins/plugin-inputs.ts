/** The files of plugins as inputs of a run. An installed package is one input, with a hash of its loaded files. */

import { createHash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import type { RunInput } from '../../api/run-input.ts';
import { withSlashes } from '../files/with-slashes.ts';

const PACKAGE = /^.*(?:^|\/)node_modules\/(?:@[^/]+\/)?[^/]+/;

/** By path. The editor asks after each edit, and a package can have thousands of files. */
const known = new Map<string, { readonly stamp: string; readonly text: string }>();

/** `files` are the paths of loaded modules, `folder` contains the file of the experiment. Missing files are left out. */
export function pluginInputs(files: readonly string[], folder: string): RunInput[] {
  const own: RunInput[] = [];
  const packages = new Map<string, string[]>();
  for (const file of [...new Set(files)].sort()) {
    const relative = withSlashes(path.relative(folder, file));
    const [name] = PACKAGE.exec(relative) ?? [];
    const text = read(file, name === undefined ? (whole) => whole : hashOf);
    if (text === undefined) continue;
    if (name === undefined) own.push({ path: relative, role: 'plugin', text });
    else packages.set(name, [...(packages.get(name) ?? []), text]);
  }
  return [
    ...own,
    ...[...packages].map(([name, hashes]): RunInput => ({ path: name, role: 'plugin', hash: hashOf(hashes.join()) })),
  ];
}

/** Equal on machines that have the same modules in other places, or with other line ends. */
export function hashOfPlugins(files: readonly string[]): string {
  const texts = [...new Set(files)].map((file) => readFileSync(file, 'utf8').replaceAll('\r\n', '\n'));
  return hashOf(texts.map(hashOf).sort().join());
}

const hashOf = (text: string): string => createHash('sha256').update(text).digest('hex');

function read(file: string, keep: (text: string) => string): string | undefined {
  try {
    const { mtimeMs, size } = statSync(file);
    const stamp = `${mtimeMs} ${size}`;
    if (known.get(file)?.stamp !== stamp) known.set(file, { stamp, text: keep(readFileSync(file, 'utf8')) });
    return known.get(file)?.text;
  } catch {
    return undefined;
  }
}
