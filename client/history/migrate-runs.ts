/** Moves the runs that versions up to 0.5.0 kept in the storage of the extension into the stores of their projects. */
import { statOf, writePlain } from '../../runtime/host/files/plain-files.ts';
import type { ProjectStore } from '../../runtime/host/runs/project-store.ts';
import type { RunStore } from './run-store.ts';

/** A run is removed only after it was read back from its new place. Runs without a writable project stay. */
export async function migrateRuns(
  from: RunStore,
  storeFor: (source: string) => ProjectStore | undefined,
): Promise<void> {
  for (const run of await from.list()) {
    try {
      const store = storeFor(run.source);
      const records = store && (await from.readRecords(run.id));
      if (!store || records === undefined) continue;
      // An earlier try may have ended between the two files.
      if (!statOf(store.fileOf(run.id, 'json'))) {
        writePlain(store.fileOf(run.id, 'jsonl'), records);
        store.put(run);
      }
      if (store.find(run.id) && store.readRecords(run.id) === records) await from.remove(run.id);
    } catch (error) {
      console.error(`run ${run.id} stays in the storage of the extension: ${(error as Error).message}`);
    }
  }
}
