/** The files of a run on the disk: reads its Python modules, and decides where its texts may be restored. */
import { readFileSync, realpathSync, statSync } from 'node:fs';
import { hostname } from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import type { RunInput } from '../../api/run-input.ts';
import { decodeText } from '../../base/text/decode-text.mjs';
import { isInside } from '../files/is-inside.ts';
import { statOf } from '../files/plain-files.ts';
import { type PastRun, textsOf } from './past-run.ts';

const MAX_BYTES = 1e6;

/** `undefined` for a file that is missing, large or binary. */
export function readSource(file: string): string | undefined {
  try {
    const stat = statSync(file);
    return stat.isFile() && stat.size <= MAX_BYTES ? decodeText(readFileSync(file)) : undefined;
  } catch {
    return undefined;
  }
}

/** The texts of the Python modules among the inputs of `file`. */
export function modulesOf(file: string, inputs: readonly RunInput[] = []): PastRun['modules'] {
  const names = inputs.flatMap((input) => [input.path, ...Object.keys(input.modules ?? {})]);
  const entries = names.flatMap((name) => {
    const text = name.endsWith('.py') ? readSource(path.resolve(path.dirname(file), name)) : undefined;
    return text === undefined ? [] : [[name, text] as const];
  });
  return entries.length > 0 ? Object.fromEntries(entries) : undefined;
}

/** Where a run is computed. */
export const systemOf = (syncline: string): Pick<PastRun, 'versions' | 'host'> => ({
  versions: { syncline, node: process.versions.node, platform: `${process.platform}-${process.arch}` },
  host: hostname(),
});

/** The stored texts by their absolute paths. */
export function filesOf(run: PastRun): ReadonlyMap<string, string> {
  const folder = path.dirname(fileURLToPath(run.source));
  return new Map([...textsOf(run)].map(([name, text]) => [path.resolve(folder, name), text]));
}

/** Whether a file is in the project, also after links are resolved, and not in a hidden place such as `.git`. */
export function isRestorable(root: string, file: string): boolean {
  const resolved = (place: string): string =>
    statOf(place) ? realpathSync(place) : path.join(resolved(path.dirname(place)), path.basename(place));
  try {
    if (!isInside(root, file)) return false;
    const project = realpathSync(root);
    const target = resolved(file);
    return isInside(project, target) && !/(^|[/\\])\./.test(path.relative(project, target));
  } catch {
    return false;
  }
}
