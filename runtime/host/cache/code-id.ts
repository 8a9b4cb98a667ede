/**
 * A hash of the program and of the JavaScript engine, whose mathematical functions may differ in the last bit. Finished
 * points are only reused with the same hash, except by an interrupted command, for which only the program must be equal.
 */
import { createHash } from 'node:crypto';
import { closeSync, fstatSync, openSync, readFileSync, readSync } from 'node:fs';
import path from 'node:path';
import { CONTENT_MARK, MARK_LENGTH } from '../process/load-compiled.ts';
import { namesIn } from './files.ts';

/** Version of the format of stored entries. */
const FORMAT = 2;

/** The hash in the last line of the running bundle. `scripts/build/build.mjs` defines it. */
declare const SYNCLINE_CONTENT_HASH: string | undefined;

/**
 * `undefined` if it is unknown: the program runs from its sources, or its file was replaced after it was loaded. Call
 * it at the start of the process.
 */
export function codeId(): string | undefined {
  if (typeof SYNCLINE_CONTENT_HASH !== 'string') return undefined;
  return markOf(__filename) === CONTENT_MARK + SYNCLINE_CONTENT_HASH ? idOfCode(__filename) : undefined;
}

/** `file` is the bundle that a process will run. */
export function idOfCode(file: string): string {
  const program = createHash('sha256')
    .update(String(FORMAT))
    .update(markOf(file) ?? readFileSync(file));
  const engine = createHash('sha256').update(`${process.versions.v8} ${process.arch}`);
  return `${program.digest('hex').slice(0, 16)}-${engine.digest('hex').slice(0, 8)}`;
}

/** The folders beside `folder` in which the same program has stored points under other engines. */
export function foldersOfOtherEngines(folder: string): string[] {
  const id = path.basename(folder);
  const others = namesIn(path.dirname(folder)).filter((name) => name !== id && name.split('-')[0] === id.split('-')[0]);
  return others.map((name) => path.join(path.dirname(folder), name));
}

/** The last line of a bundle, which contains the hash of its content and so saves hashing megabytes at each start. */
function markOf(file: string): string | undefined {
  const opened = openSync(file, 'r');
  try {
    const end = Buffer.alloc(MARK_LENGTH);
    readSync(opened, end, 0, MARK_LENGTH, Math.max(0, fstatSync(opened).size - MARK_LENGTH));
    const line = end.toString('latin1');
    return line.startsWith(CONTENT_MARK) ? line : undefined;
  } finally {
    closeSync(opened);
  }
}
