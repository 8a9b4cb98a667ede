/** Sends the progress of trainings from the threads of a run to the process that has started it, apart from the records. */
import { getEnvironmentData, setEnvironmentData, threadId } from 'node:worker_threads';
import { onStepProgress } from '../../training/loop/step-progress.ts';
import type { ThreadProgress } from '../process/progress-pipe.ts';
import { readStopFile } from '../process/stop-file.ts';

const STOP_FILE = 'syncline.stopFile';

const stopped = new Set<string>();

/** To be called in the main thread before each experiment, and before its threads start. */
export function useStopFile(file: string | undefined): void {
  stopped.clear();
  setEnvironmentData(STOP_FILE, file ?? '');
}

/** To be called once in each thread that runs points. */
export function sendProgress(send: (progress: ThreadProgress) => void): void {
  onStepProgress({
    clock: performance,
    stopped,
    report(underway) {
      send({ thread: threadId, underway });
      for (const key of readStopFile(getEnvironmentData(STOP_FILE) as string | undefined)) stopped.add(key);
    },
  });
}
