/** The points that the user has stopped, in a temporary file, because a thread that trains receives no messages. */
import { randomUUID } from 'node:crypto';
import { appendFileSync, existsSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

export interface StopFile {
  readonly path: string;
  /** Adds the `pointKey` of a point. The first call creates the file. */
  add(this: void, key: string): void;
  remove(this: void): void;
}

export function createStopFile(): StopFile {
  const file = path.join(tmpdir(), `syncline-stop-${randomUUID()}`);
  return {
    path: file,
    add: (key) => appendFileSync(file, `${key}\n`, { mode: 0o600 }),
    remove: () => rmSync(file, { force: true }),
  };
}

export const readStopFile = (file: string | undefined): readonly string[] =>
  file !== undefined && existsSync(file) ? readFileSync(file, 'utf8').split('\n').slice(0, -1) : [];
