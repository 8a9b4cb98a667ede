/** Gives the editor the durations of earlier runs, and the speed of this machine. */
import { unwatchFile, watchFile } from 'node:fs';
import type { MeasuredTimes } from '../language/editor/hints/run-time-label.ts';
import { storeOfSettings } from '../runtime/host/cache/cache-folder.ts';
import { type Duration, durationKey, durationsFile, readDurations } from '../runtime/host/cache/durations.ts';
import { machineFactor } from './machine-factor.ts';

/** ms between two looks at the file of durations. */
const POLL_INTERVAL = 1000;

/** `folderSetting` reads `syncline.cache.folder`. `onChange` is called when any process has finished a run. */
export function createRunTimes(
  folderSetting: () => Promise<unknown>,
  onChange: () => void,
): () => Promise<MeasuredTimes> {
  let watched: string | undefined;
  let durations: readonly Duration[] = [];

  function follow(folder: string | undefined): void {
    if (folder === watched) return;
    if (watched !== undefined) unwatchFile(durationsFile(watched));
    watched = folder;
    durations = folder === undefined ? [] : readDurations(folder);
    if (folder === undefined) return;
    watchFile(durationsFile(folder), { interval: POLL_INTERVAL, persistent: false }, (now, before) => {
      // A missing file is reported once.
      if (now.mtimeMs === before.mtimeMs) return;
      durations = readDurations(folder);
      onChange();
    });
  }

  return async () => {
    const setting = await folderSetting();
    follow(storeOfSettings({ folder: typeof setting === 'string' ? setting : '', limit: '' }, process.env)?.folder);
    return {
      factor: machineFactor,
      lastRunOf: (experiment) =>
        durations.find(({ name, key }) => name === experiment.name && key === durationKey(experiment))?.seconds,
    };
  };
}
