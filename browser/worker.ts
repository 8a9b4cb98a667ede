/** Entry of all browser workers; the first message selects the task. */
import type { PointsQuestion, Task, TaskPort } from './tasks.ts';
import { serveInWorker } from './workers/language.ts';
import { answerPoint } from './workers/point.ts';
import { runPoints } from './workers/points.ts';
import { answerStored, describe, readRun, readStoredPoints, redraw } from './workers/report.ts';

declare const self: DedicatedWorkerGlobalScope;

self.addEventListener(
  'message',
  ({ data }: MessageEvent<Task>) => {
    if (data.task === 'language') serveInWorker(self, data.nWorkers);
    else if (data.task === 'points') runSweeps(data);
    else if (data.task === 'report') readRun(self, data.options);
    else if (data.task === 'stored') answerStored(self, data.text, data.name, data.judging);
    else if (data.task === 'redraw') redraw(self);
    else if (data.task === 'describe') describe(self);
    else if (data.task === 'storedPoints') readStoredPoints(self);
    else answerPoint(self, data.experiment, data.question);
  },
  { once: true },
);

/** A further task replaces a finished sweep, because an explanation has many short ones. */
function runSweeps({ experiment, trials }: Extract<Task, { task: 'points' }>): void {
  const listeners: ((event: MessageEvent) => void)[] = [];
  self.onmessage = (event: MessageEvent<PointsQuestion | Extract<Task, { task: 'points' }>>) => {
    if ('task' in event.data) runSweeps(event.data);
    else for (const listener of listeners) listener(event);
  };
  const port: TaskPort = {
    postMessage: self.postMessage.bind(self),
    addEventListener: (_type, listener) => listeners.push(listener),
  };
  runPoints(port, experiment, trials);
}
