/** Reads the points of stored runs in a thread, and keeps them until their records change. */
import type { RunRow } from '../../runtime/host/runs/run-rows.ts';
import { NO_POINTS, type RunPoints } from '../../runtime/host/runs/selection/run-points.ts';
import type { Platform } from '../platform.ts';
import type { RunStore } from './run-store.ts';

/** Resolves with the points by id. Unchanged runs get the same objects again. */
export type StoredPoints = (rows: readonly RunRow[]) => Promise<ReadonlyMap<string, RunPoints>>;

/** The outcome of an unfinished run counts its results. */
const stampOf = ({ started, state, outcome }: RunRow): string => `${started} ${state} ${outcome}`;

export function createStoredPoints(
  history: Pick<RunStore, 'readRecords'>,
  platform: Pick<Platform, 'startReadingPoints'>,
): StoredPoints {
  const known = new Map<string, { readonly stamp: string; readonly points: RunPoints }>();

  async function read(rows: readonly RunRow[]): Promise<void> {
    const thread = platform.startReadingPoints();
    try {
      for (const row of rows) {
        const records = row.state === 'damaged' ? undefined : await history.readRecords(row.id);
        known.set(row.id, { stamp: stampOf(row), points: { ...NO_POINTS, ...(await thread.ask(records ?? '')) } });
      }
    } finally {
      thread.close();
    }
  }

  return async (rows) => {
    const stale = rows.filter((row) => known.get(row.id)?.stamp !== stampOf(row));
    if (stale.length > 0) await read(stale);
    return new Map(rows.map(({ id }) => [id, known.get(id)?.points ?? NO_POINTS]));
  };
}
