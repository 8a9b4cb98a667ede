/** The store for one run: finds stored points, and writes those that all threads have finished. */
import path from 'node:path';
import { evictOldest } from './evict.ts';
import { rootOf } from './files.ts';
import type { NewEntry, StoreOfRun } from './point-store.ts';
import type { StoreRequest } from './store-request.ts';
import { writePoints } from './write-points.ts';

export interface OpenStore {
  readonly ofRun: StoreOfRun;
  keep(entry: NewEntry): void;
  /** Whether any point was computed and stored. */
  hasNewPoints(): boolean;
  /** The error of the system after which nothing more is stored. */
  readonly problem: string | undefined;
  /** Brings the store back within its limit. */
  close(): void;
}

/** Share of the limit that may be written before old files are deleted. */
const SHARE = 1 / 16;

/** `code` identifies the program (`code-id.ts`). */
export function openStore({ folder, limit, fresh = false, resume }: StoreRequest, code: string): OpenStore {
  const ofCode = path.join(rootOf(folder), code);
  const writer = writePoints(ofCode);
  let tidied = 0;
  const tidy = (): void => {
    tidied = writer.size;
    evictOldest(folder, limit);
  };
  return {
    ofRun: { folder: ofCode, fresh, ...(resume && { resume }) },
    keep({ family, entry }) {
      writer.add(family, entry);
      if (writer.size - tidied > SHARE * limit) tidy();
    },
    hasNewPoints: () => writer.size > 0,
    get problem() {
      return writer.problem;
    },
    close() {
      writer.close();
      if (writer.size > tidied) tidy();
    },
  };
}
