/** Client side of the workers that read run output and analyse single points. */
import type { ExplanationProgress } from '../runtime/api/explanation.ts';
import type { Experiment } from '../runtime/api/plan.ts';
import type { Judging } from '../runtime/host/records/judge.ts';
import type { StoredResult } from '../runtime/host/records/read-results.ts';
import { type Asked, askThread } from '../runtime/host/records/report-answer.ts';
import type { RunReaderOptions } from '../runtime/host/records/run-reader.ts';
import type { StartWorker } from './run-points.ts';
import type { KeptAnswer, PointAnswer, PointQuestion, ReadAnswer, ReadText, StoredAnswer, Task } from './tasks.ts';

export interface WorkerReader {
  /** Call again only after the previous answer. */
  read(text: string, wantsReport: boolean, running?: ReadText['running']): Promise<ReadAnswer>;
  /** The records so far, if the options name a store. */
  records(): string;
  close(): void;
}

/**
 * Parses run output in a worker, so that the page stays responsive. `keep` receives all records at the end if `options`
 * name a store.
 */
export function createWorkerReader(
  startWorker: StartWorker,
  options: RunReaderOptions,
  keep: (records: string) => void = () => {},
): WorkerReader {
  const { ask, close } = askWorker<ReadText, KeptAnswer>(startWorker, { task: 'report', options });
  let kept = '';
  return {
    async read(text, wantsReport, running) {
      const answer = await ask({ text, wantsReport, running });
      if ('records' in answer) kept = answer.isWhole ? answer.records : kept + answer.records;
      return answer;
    },
    records: () => kept,
    close() {
      close();
      keep(kept);
    },
  };
}

/** A worker that answers each question, in their order. */
export function askWorker<Question, Answer>(startWorker: StartWorker, task: Task): Asked<Question, Answer> {
  const worker = startWorker();
  const asked = askThread<Question, Answer>(
    (question) => worker.postMessage(question),
    () => worker.terminate(),
  );
  worker.onmessage = ({ data }: MessageEvent<Answer>) => asked.answer(data);
  worker.onerror = ({ message }) => asked.end(`its results could not be read: ${message}`);
  worker.postMessage(task);
  return asked;
}

/**
 * The results in the text of a stored file, drawn and judged as `judging` says. Rejects with a sentence for any other
 * text.
 */
export async function readStoredInWorker(
  startWorker: StartWorker,
  text: string,
  name: string,
  judging?: Judging,
): Promise<readonly StoredResult[]> {
  const answer = await answerOf<StoredAnswer>(startWorker, { task: 'stored', text, name, ...(judging && { judging }) });
  if ('problem' in answer) throw new Error(answer.problem);
  return answer.results;
}

/** Errors are returned, not thrown. */
export function askOfPoint(
  startWorker: StartWorker,
  experiment: Experiment,
  question: PointQuestion,
  signal?: AbortSignal,
  onProgress?: (progress: ExplanationProgress) => void,
): Promise<PointAnswer> {
  return answerOf<PointAnswer>(startWorker, { task: 'point', experiment, question }, signal, onProgress);
}

/** Starts a worker for one answer. */
function answerOf<T extends object>(
  startWorker: StartWorker,
  task: Task,
  signal?: AbortSignal,
  onProgress?: (progress: ExplanationProgress) => void,
): Promise<T | { readonly problem: string }> {
  const worker = startWorker();
  return new Promise<T | { readonly problem: string }>((resolve) => {
    signal?.addEventListener('abort', () => resolve({ problem: 'It was cancelled.' }));
    worker.onmessage = ({ data }: MessageEvent<T | { readonly progress: ExplanationProgress }>) =>
      'progress' in data ? onProgress?.(data.progress) : resolve(data);
    worker.onerror = ({ message }) => resolve({ problem: message || 'the worker has ended' });
    worker.postMessage(task);
  }).finally(() => worker.terminate());
}
