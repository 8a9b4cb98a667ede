/** Reads an imported file for the analyzer; `undefined` if it does not exist, which the analyzer reports. */
import { readdir, readFile } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { readingError } from '../runtime/base/files/unreadable-file.ts';
import { readText } from '../runtime/host/files/read-text.ts';

/** @throws TextError if it is not a text, or cannot be read. */
export const readImported = (uri: string): Promise<string | undefined> => ifThere(() => readText(fileURLToPath(uri)));

/** The same for binary data files. */
export const readImportedBytes = (uri: string): Promise<Uint8Array | undefined> =>
  ifThere(() => promisify(readFile)(fileURLToPath(uri)));

async function ifThere<T>(read: () => Promise<T>): Promise<T | undefined> {
  try {
    return await read();
  } catch (error) {
    const why = readingError(error);
    if (why) throw why;
    return undefined;
  }
}

/** The entries of a folder of data files. */
export const readImportedFolder = (uri: string) => promisify(readdir)(fileURLToPath(uri), { withFileTypes: true });
