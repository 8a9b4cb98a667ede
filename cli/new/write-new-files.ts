/** Writes the files of `syncline new`: all of them, or none if one fails, so that the command can be repeated. */
import { closeSync, openSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { orNotWritten } from '../../driver/system-errors.ts';
import { makeFolder } from '../../runtime/host/files/make-folder.ts';

/** Creates missing folders. @throws UsageError for permanent failures, TryAgainError for temporary ones. */
export function writeNewFiles(files: readonly (readonly [file: string, content: string | Uint8Array])[]): void {
  const created: string[] = [];
  for (const [file, content] of files) {
    const folder = path.dirname(file);
    orNotWritten(`\`${folder}\``, () => {
      try {
        const first = makeFolder(folder);
        if (first !== undefined) created.push(first);
        // Fails for an existing file, which is never replaced or deleted.
        const opened = openSync(file, 'wx');
        created.push(file);
        try {
          writeFileSync(opened, content);
        } finally {
          closeSync(opened);
        }
      } catch (error) {
        for (const one of created) rmSync(one, { recursive: true, force: true });
        throw error;
      }
    });
  }
}
