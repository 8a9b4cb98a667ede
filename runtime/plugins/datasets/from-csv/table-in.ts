/** Caches the tables of data sets, so that choosing other columns does not read a file again. */
import { cacheByFile, type DataTable, FileError, readDataTable } from '../../../base/index.ts';
import type { Choice } from './choice.ts';

/** Characters; reading a table needs about thirty times as many bytes. */
const LARGEST = 64 * 2 ** 20;
const MAX_READERS = 2;

/** By the options of the reader, oldest first. */
const readers = new Map<string, (file: string) => DataTable>();

/** @throws FileError */
export function tableIn({ file, header, missing = [] }: Pick<Choice, 'file' | 'header' | 'missing'>): DataTable {
  const key = JSON.stringify([header, missing]);
  const read = readers.get(key) ?? cacheByFile((text) => readDataTable(withinLimit(text), { header, missing }), 2);
  readers.set(key, read);
  if (readers.size > MAX_READERS) readers.delete([...readers.keys()][0]);
  return read(file);
}

/** `undefined` if the file is not a table. */
export function readableTableIn(choice: Parameters<typeof tableIn>[0]): DataTable | undefined {
  try {
    return tableIn(choice);
  } catch (error) {
    if (error instanceof FileError) return undefined;
    throw error;
  }
}

function withinLimit(text: string): string {
  if (text.length <= LARGEST) return text;
  const message = `expected a table of at most ${LARGEST / 2 ** 20} MiB, found ${Math.ceil(text.length / 2 ** 20)} MiB`;
  throw new FileError(1, message, '`fromArrays` reads larger NumPy files');
}
