/** Worker tasks that parse run output and stored results. */

import { encodeRecord } from '../../runtime/base/records/encode.ts';
import { readAsJudged } from '../../runtime/host/records/read-results.ts';
import { createRedrawer, type Redraw } from '../../runtime/host/records/redraw.ts';
import { orProblem, type ReadText, type StoredAnswer } from '../../runtime/host/records/report-answer.ts';
import type { RunSink } from '../../runtime/host/records/run-log.ts';
import { createRunReader, type RunReaderOptions } from '../../runtime/host/records/run-reader.ts';
import { describeStored } from '../../runtime/host/runs/describe-stored.ts';
import { readPoints } from '../../runtime/host/runs/selection/read-points.ts';
import type { KeptAnswer, TaskPort } from '../tasks.ts';

/** Records are only sent back if `options` name a store. */
export function readRun(port: TaskPort, options: RunReaderOptions): void {
  let records = '';
  let isWhole = false;
  const sink: RunSink = {
    add(added) {
      records += added.map(encodeRecord).join('');
    },
    finish(sorted) {
      records = sorted.map(encodeRecord).join('');
      isWhole = true;
    },
  };
  const reader = createRunReader(options, options.store === undefined ? undefined : sink);
  port.addEventListener('message', ({ data: { text, wantsReport, running } }: MessageEvent<ReadText>) => {
    const answer = orProblem(() => reader.read(text, wantsReport, running));
    port.postMessage({ ...answer, records, isWhole } satisfies KeptAnswer);
    records = '';
    isWhole = false;
  });
}

export function answerStored(port: TaskPort, ...asked: Parameters<typeof readAsJudged>): void {
  port.postMessage(orProblem((): StoredAnswer => ({ results: readAsJudged(...asked) })));
}

/** Draws charts with other options. */
export function redraw(port: TaskPort): void {
  const draw = createRedrawer();
  port.addEventListener('message', ({ data }: MessageEvent<Redraw>) => port.postMessage(orProblem(() => draw(data))));
}

/** Finds the settings and outcomes of runs that earlier versions have stored. */
export function describe(port: TaskPort): void {
  port.addEventListener('message', ({ data }: MessageEvent<string>) =>
    port.postMessage(orProblem(() => describeStored(data))),
  );
}

/** Reads the metrics for the table of runs. */
export function readStoredPoints(port: TaskPort): void {
  port.addEventListener('message', ({ data }: MessageEvent<string>) =>
    port.postMessage(orProblem(() => readPoints(data))),
  );
}
