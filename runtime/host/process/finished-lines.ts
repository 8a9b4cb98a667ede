/**
 * Collects the lines of runs that finish in any order. They are read either as they arrive, or in the order of the
 * runs.
 */

export interface FinishedLines {
  has(run: number): boolean;
  add(run: number, line: string): void;
  /** The run belongs to another shard. */
  leaveOut(run: number): void;
  /** Resolves when there are unread lines. */
  next(): Promise<{ readonly text: string; readonly nLines: number }>;
  /** Number of unread characters. */
  nWaiting(): number;
  /** In the order of the runs. Only if all lines are kept. */
  all(): string;
}

export interface LinesOptions {
  readonly asFinished: boolean;
  /** Includes lines that were read. */
  readonly keepsAll: boolean;
}

export function createLines(nRuns: number, { asFinished, keepsAll }: LinesOptions): FinishedLines {
  const isThere = new Uint8Array(nRuns);
  const kept = new Map<number, string>();
  let ready: string[] = [];
  let nChars = 0;
  let nextRun = 0;
  let wake = (): void => {};

  const offer = (line: string): void => {
    if (line === '') return;
    ready.push(line);
    wake();
  };
  const add = (run: number, line: string): void => {
    isThere[run] = 1;
    nChars += line.length;
    if (asFinished) offer(line);
    if (keepsAll || !asFinished) kept.set(run, line);
    if (asFinished) return;
    for (let next = kept.get(nextRun); next !== undefined; next = kept.get(nextRun)) {
      offer(next);
      if (!keepsAll) kept.delete(nextRun);
      nextRun++;
    }
  };
  return {
    has: (run) => isThere[run] === 1,
    add,
    leaveOut: (run) => add(run, ''),
    async next() {
      while (ready.length === 0) {
        await new Promise<void>((resolve) => {
          wake = resolve;
        });
      }
      const text = ready.join('');
      const nLines = ready.length;
      ready = [];
      nChars -= text.length;
      return { text, nLines };
    },
    nWaiting: () => nChars,
    all: () => Array.from({ length: nRuns }, (_, run) => kept.get(run) ?? '').join(''),
  };
}
