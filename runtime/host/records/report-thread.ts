/**
 * The thread that reads the text of runs for an editor. For an active run it answers each piece of text, for charts
 * with other options each question; stored results are read at once.
 */
import { parentPort, workerData } from 'node:worker_threads';
import { urlSpellings } from '../files/url-spellings.ts';
import { keepRecords } from './keep-records.ts';
import { readAsJudged } from './read-results.ts';
import { createRedrawer } from './redraw.ts';
import { orProblem, type ReadText, type StoredAnswer } from './report-answer.ts';
import { createRunReader, type Judging, type RunReaderOptions } from './run-reader.ts';

/** Used instead of `RunReaderOptions` for stored results. */
export interface StoredText {
  readonly stored: { readonly text: string; readonly name: string; readonly judging?: Judging };
}

/** Used instead of `RunReaderOptions` to draw charts with other options. */
export interface Redrawing {
  readonly redraws: true;
}

const given = workerData as RunReaderOptions | StoredText | Redrawing;

if ('redraws' in given) answerEach(createRedrawer());
else if ('stored' in given) {
  const { text, name, judging } = given.stored;
  parentPort?.postMessage(orProblem((): StoredAnswer => ({ results: readAsJudged(text, name, judging) })));
} else {
  const options = { ...given, urls: given.urls?.flatMap(urlSpellings) };
  const reader = createRunReader(options, given.store === undefined ? undefined : keepRecords(given.store));
  answerEach(({ text, wantsReport, running }: ReadText) => reader.read(text, wantsReport, running));
}

function answerEach<Question>(answer: (question: Question) => unknown): void {
  parentPort?.on('message', (question: Question) => parentPort?.postMessage(orProblem(() => answer(question))));
}
