/** Messages between the editor and the thread that reads the text of runs. */
import type { StoredResult } from './read-results.ts';
import type { RunNews, RunningNews } from './run-reader.ts';

export interface ReadText {
  readonly text: string;
  readonly wantsReport: boolean;
  readonly running?: RunningNews | undefined;
}

/** `problem`: the text is not that of a run. */
export type ReadAnswer = RunNews | { readonly problem: string };

export type StoredAnswer = { readonly results: readonly StoredResult[] } | { readonly problem: string };

/** A thread that answers each question, in their order. A problem is a sentence. */
export interface Asked<Question, Answer> {
  ask(question: Question): Promise<Answer | { readonly problem: string }>;
  close(): void;
}

export interface AskedThread<Question, Answer> extends Asked<Question, Answer> {
  /** To be called with each message of the thread. */
  answer(message: Answer): void;
  /** To be called when the thread has ended. */
  end(reason: string): void;
}

export function askThread<Question, Answer>(
  post: (question: Question) => void,
  close: () => void,
): AskedThread<Question, Answer> {
  const waiting: ((answer: Answer | { readonly problem: string }) => void)[] = [];
  let problem: string | undefined;
  return {
    ask: (question) =>
      new Promise((resolve) => {
        if (problem !== undefined) resolve({ problem });
        else {
          waiting.push(resolve);
          post(question);
        }
      }),
    answer: (message) => waiting.shift()?.(message),
    end(reason) {
      problem ??= reason;
      for (const settle of waiting.splice(0)) settle({ problem });
    },
    close,
  };
}

/** Converts exceptions to a sentence. */
export function orProblem<T>(work: () => T): T | { readonly problem: string } {
  try {
    return work();
  } catch (error) {
    return { problem: error instanceof Error ? error.message : String(error) };
  }
}
