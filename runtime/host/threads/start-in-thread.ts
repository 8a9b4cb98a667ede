/**
 * Starts an experiment with a short estimate in the runner's own thread, because each worker thread would cost more than
 * all its runs. If the estimate proves wrong, worker threads get the remaining runs.
 */
import { type RecordHead, scanLines } from '../../base/records/scan.ts';

/** s; worker threads take about as long to start. */
export const SHORT_SECONDS = 0.3;

type Pieces = AsyncIterable<string>;

export interface StartOptions {
  readonly nRuns: number;
  /** In ms. Records do not depend on it. */
  readonly clock: { now(): number };
  /** `onWrite` must get the lines that are written instead of yielded. */
  inThread(onWrite: (lines: string) => void): Pieces;
  /** Yields all records, without computing the results in `finished` again. */
  onWorkers(finished: string): Pieces;
}

const keyOf = ({ type, point, repeat }: RecordHead): string => (point === undefined ? type : `${point} ${repeat}`);

/** Yields pieces of text with complete lines, and each record once. */
export async function* startInThread({ nRuns, clock, inThread, onWorkers }: StartOptions): Pieces {
  const started = clock.now();
  const sent = new Set<string>();
  let finished = '';
  function remember(lines: string): void {
    finished += lines;
    for (const [head] of scanLines(lines)) sent.add(keyOf(head));
  }
  for await (const lines of inThread(remember)) {
    remember(lines);
    yield lines;
    const elapsed = (clock.now() - started) / 1000;
    // Without the header.
    const nDone = sent.size - 1;
    const remaining = (elapsed / nDone) * (nRuns - nDone);
    if (nRuns - nDone > 1 && Math.min(elapsed, remaining) >= SHORT_SECONDS) break;
  }
  if (sent.has('end')) return;
  for await (const lines of onWorkers(finished))
    yield [...scanLines(lines)].map(([head, line]) => (sent.has(keyOf(head)) ? '' : line)).join('');
}
