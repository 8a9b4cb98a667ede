/** Writes records to a file while they arrive, so that they survive `kill -9`. */
import path from 'node:path';
import type { RunRecord } from '../../api/run.ts';
import { encodeInPieces } from '../../base/records/encode.ts';
import { makeFolder } from '../files/make-folder.ts';
import { appendPlain, statOf, writePlain } from '../files/plain-files.ts';
import type { RunSink } from './run-log.ts';

/** ms within which records are written together. */
const INTERVAL = 20;

export interface RecordsFile extends RunSink {
  add(records: readonly RunRecord[]): void;
  /** Writes the records that are waiting. */
  flush(): void;
  /** Whether the file has records of this attempt. */
  hasBegun(): boolean;
  /** The error of the system, if the file lacks records. */
  problem(): string | undefined;
}

/**
 * The first records replace an earlier attempt's records in one step. `mayWrite` is asked before each write. `clock` is
 * monotonic, in ms.
 */
export function createRecordsFile(
  file: string,
  mayWrite = (): boolean => true,
  clock: { now(): number } = performance,
): RecordsFile {
  const added: RunRecord[] = [];
  let nWritten = 0;
  let writtenAt = Number.NEGATIVE_INFINITY;
  let timer: NodeJS.Timeout | undefined;
  let problem: string | undefined;

  function flush(): void {
    clearTimeout(timer);
    timer = undefined;
    // After a failed write, further lines would follow half a line.
    if (problem !== undefined || nWritten === added.length || !mayWrite()) return;
    problem = errorOf(() => {
      const pieces = encodeInPieces(added.slice(nWritten));
      if (nWritten === 0) makeFolder(path.dirname(file));
      // Readers may have opened an empty file already.
      if (nWritten === 0 && statOf(file)?.size !== 0) writePlain(file, pieces);
      else for (const piece of pieces) appendPlain(file, piece);
      nWritten = added.length;
    });
    writtenAt = clock.now();
  }

  return {
    flush,
    hasBegun: () => nWritten > 0,
    problem: () => problem,
    add(records) {
      for (const record of records) added.push(record);
      // A run in this thread keeps the timer from firing.
      if (clock.now() - writtenAt >= INTERVAL) flush();
      else timer ??= setTimeout(flush, INTERVAL);
    },
    finish(sorted) {
      if (!mayWrite()) return;
      flush();
      if (problem === undefined && sorted.every((record, i) => record === added[i])) return;
      const failure = errorOf(() => writePlain(file, encodeInPieces(sorted)));
      problem &&= failure;
    },
  };
}

/** The message of the error that `write` throws, if any. */
export function errorOf(write: () => void): string | undefined {
  try {
    write();
    return undefined;
  } catch (error) {
    return (error as Error).message;
  }
}
