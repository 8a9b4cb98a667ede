/** Reads a table for predictions, in any format that `fromCsv` reads. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { NewRowsFile } from '../runtime/api/trained-model.ts';
import { tableContent } from '../runtime/base/files/read-data.ts';
import { readingError } from '../runtime/base/files/unreadable-file.ts';
import { UsageError } from './environment.ts';

/** @throws UsageError */
export async function readNewRows(file: string, cwd: string): Promise<NewRowsFile> {
  try {
    return { name: file, content: await tableContent(readFileSync(path.resolve(cwd, file)), file) };
  } catch (error) {
    throw new UsageError(readingError(error)?.about(file) ?? `there is no file \`${file}\``);
  }
}
