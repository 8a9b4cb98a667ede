/** Stores the records of a run in a file, in the format of `syncline run --format jsonl`. */
import { appendFileSync, mkdirSync } from 'node:fs';
import path from 'node:path';
import { replaceFile } from '../files/temporary-files.ts';
import type { KeepText } from './run-reader.ts';

/**
 * The returned function throws the errors of Node, for example for a full disk or a folder without write permission.
 */
export function keepRecords(file: string): KeepText {
  return (text, isWhole) => {
    mkdirSync(path.dirname(file), { recursive: true });
    // The records in the order of their arrival stay until those in the order of the runs are complete.
    if (isWhole) replaceFile(file, text);
    else appendFileSync(file, text);
  };
}
