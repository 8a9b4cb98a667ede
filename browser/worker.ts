/** Entry of all browser workers; the first message selects the task. */
import type { Task } from './tasks.ts';
import { serveInWorker } from './workers/language.ts';
import { answerPoint } from './workers/point.ts';
import { runPoints } from './workers/points.ts';
import { answerStored, describe, readRun, readStoredPoints, redraw } from './workers/report.ts';

declare const self: DedicatedWorkerGlobalScope;

self.addEventListener(
  'message',
  ({ data }: MessageEvent<Task>) => {
    if (data.task === 'language') serveInWorker(self, data.nWorkers);
    else if (data.task === 'points') runPoints(self, data.experiment, data.trials);
    else if (data.task === 'report') readRun(self, data.options);
    else if (data.task === 'stored') answerStored(self, data.text, data.name, data.judging);
    else if (data.task === 'redraw') redraw(self);
    else if (data.task === 'describe') describe(self);
    else if (data.task === 'storedPoints') readStoredPoints(self);
    else answerPoint(self, data.experiment, data.question);
  },
  { once: true },
);
