/**
 * The thread that reads the text of runs for an editor. For an active run it answers each piece of text, for charts
 * with other options each question; stored results are read at once.
 */

import { parentPort, workerData } from 'node:worker_threads';
import { urlSpellings } from '../files/url-spellings.ts';
import { describeStored } from '../runs/describe-stored.ts';
import { openProjectStore } from '../runs/project-store.ts';
import { readPoints } from '../runs/selection/read-points.ts';
import { createStoreSink } from '../runs/store-sink.ts';
import type { Judging } from './judge.ts';
import { readAsJudged } from './read-results.ts';
import { createRecordsFile } from './records-file.ts';
import { createRedrawer } from './redraw.ts';
import { orProblem, type ReadText, type StoredAnswer } from './report-answer.ts';
import type { RunSink } from './run-log.ts';
import { createRunReader, type RunReaderOptions } from './run-reader.ts';

/** Used instead of `RunReaderOptions` for stored results. */
export interface StoredText {
  readonly stored: { readonly text: string; readonly name: string; readonly judging?: Judging };
}

/** Used instead of `RunReaderOptions` to draw charts with other options. */
export interface Redrawing {
  readonly redraws: true;
}

/** Used instead of `RunReaderOptions` to find the settings and outcomes of runs that earlier versions have stored. */
export interface Describing {
  readonly describes: true;
}

/** Used instead of `RunReaderOptions` to read the metrics for the table of runs. */
export interface ReadingPoints {
  readonly readsPoints: true;
}

const given = workerData as RunReaderOptions | StoredText | Redrawing | Describing | ReadingPoints;

if ('redraws' in given) answerEach(createRedrawer());
else if ('describes' in given) answerEach(describeStored);
else if ('readsPoints' in given) answerEach(readPoints);
else if ('stored' in given) {
  const { text, name, judging } = given.stored;
  parentPort?.postMessage(orProblem((): StoredAnswer => ({ results: readAsJudged(text, name, judging) })));
} else {
  const options = { ...given, urls: given.urls?.flatMap(urlSpellings) };
  const reader = createRunReader(options, sinkOf(given));
  answerEach(({ text, wantsReport, running }: ReadText) => reader.read(text, wantsReport, running));
}

function sinkOf({ project, store }: RunReaderOptions): RunSink | undefined {
  if (project) return createStoreSink(openProjectStore(project.root), project.id);
  return store === undefined ? undefined : createRecordsFile(store);
}

function answerEach<Question>(answer: (question: Question) => unknown): void {
  parentPort?.on('message', (question: Question) => parentPort?.postMessage(orProblem(() => answer(question))));
}
