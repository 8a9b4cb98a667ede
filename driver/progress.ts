/** Progress on standard error: a bar in a terminal, a line now and then in a log. */
import type { Writable } from 'node:stream';
import yoctoSpinner from 'yocto-spinner';
import type { Underway } from '../runtime/api/report.ts';
import type { HeaderRecord, RunRecord } from '../runtime/api/run.ts';
import type { UnfinishedRecord } from '../runtime/api/unfinished.ts';
import { createTimeLeft } from '../runtime/base/units/time-left.ts';
import { runsOf } from '../runtime/host/shards/division.ts';
import { count } from './count.ts';
import type { Output } from './environment.ts';
import { plainText } from './plain-text.ts';

/** In characters. */
const BAR_LENGTH = 20;
/** Least ms between two texts. */
const INTERVAL = 100;

/** ms between the lines of a log. The interval doubles from the first to the longest. */
const FIRST_LOG_INTERVAL = 5000;
const LONGEST_LOG_INTERVAL = 60_000;

type DescribeRun = (run: UnfinishedRecord) => string;

export interface Progress {
  record(record: RunRecord): void;
  underway(underway: Underway): void;
  end(): void;
}

/** `noteOf` returns a note about the run so far, such as the best point of a search. */
export function showProgress(
  experiment: string,
  stderr: Output,
  noteOf: (record: RunRecord) => string = () => '',
  describe: DescribeRun = () => '',
): Progress {
  return isInteractive(stderr)
    ? barProgress(experiment, stderr, noteOf, describe)
    : plainProgress(experiment, stderr, describe);
}

const isInteractive = ({ isTTY }: Output): boolean =>
  isTTY === true && process.env.TERM !== 'dumb' && !('CI' in process.env);

/** Progress of work without records: a spinner with the latest text, or that text now and then in a log. */
export function showStatus(stderr: Output): { show(text: string): void; end(): void } {
  const spinner = isInteractive(stderr)
    ? yoctoSpinner({ stream: stderr as Writable, handleSignals: false })
    : undefined;
  let loggedAt = performance.now();
  return {
    show(text) {
      if (spinner) spinner.start(text);
      else if (performance.now() - loggedAt >= FIRST_LOG_INTERVAL) {
        loggedAt = performance.now();
        stderr.write(`${text}\n`);
      }
    },
    end: () => void spinner?.stop(),
  };
}

/** The number of runs in this process. */
const nRunsOf = ({ nPoints, nRepeats, nRuns, shard }: HeaderRecord): number =>
  nRuns ?? runsOf(nPoints * nRepeats, shard).length;

/** Describes the first running training, so that the line does not jump between threads. */
function describeFirst({ records = [] }: Underway, describe: DescribeRun): string {
  const [first, ...others] = records.filter(({ state }) => state === 'running');
  if (!first) return '';
  return plainText(describe(first)) + (others.length > 0 ? ` (+${others.length} running)` : '');
}

/** The spinner keeps its line below what others write to the stream. */
function barProgress(
  experiment: string,
  stream: Output,
  noteOf: (record: RunRecord) => string,
  describe: DescribeRun,
): Progress {
  const spinner = yoctoSpinner({ stream: stream as Writable, handleSignals: false });
  const timeLeft = createTimeLeft(performance.now());
  const runs = { done: 0, total: 0 };
  let noun = 'points';
  let nFailed = 0;
  let begun = 0;
  let note = '';
  let running = '';
  let shownAt = 0;
  let hasEnded = false;
  let timer: ReturnType<typeof setInterval> | undefined;

  function show(): void {
    // Cancelled runs are recorded after the end, and a restarted spinner would keep the process alive.
    if (hasEnded) return;
    shownAt = performance.now();
    timeLeft.note(shownAt, { ...runs });
    const bar = '█'
      .repeat(Math.floor((BAR_LENGTH * Math.min(runs.total, runs.done + begun)) / Math.max(1, runs.total)))
      .padEnd(BAR_LENGTH, '░');
    const parts = [
      `${runs.done}/${runs.total} ${noun}`,
      running,
      timeLeft.words(shownAt),
      nFailed > 0 && `${nFailed} failed`,
      note,
    ];
    const text = `${experiment} ${bar} ${parts.filter(Boolean).join(', ')}`;
    if (!spinner.isSpinning) spinner.start(text);
    else if (text !== spinner.text) spinner.text = text;
  }

  return {
    record(record) {
      note = plainText(noteOf(record));
      if (record.type === 'header') {
        runs.total = nRunsOf(record);
        noun = record.nRepeats > 1 ? 'runs' : 'points';
        timer ??= setInterval(show, INTERVAL);
      }
      if (record.type === 'failure') nFailed++;
      if ((record.type === 'summary' || record.type === 'failure') && !record.isFresh) runs.done++;
      // Timers wait while points run in this process.
      if (record.type === 'header' || performance.now() - shownAt >= INTERVAL) show();
    },
    underway(underway) {
      begun = underway.runs;
      running = describeFirst(underway, describe);
      timeLeft.note(performance.now(), { ...runs });
      timeLeft.noteUnderway(performance.now(), underway);
      show();
    },
    end() {
      hasEnded = true;
      clearInterval(timer);
      spinner.stop();
    },
  };
}

function plainProgress(experiment: string, stream: Output, describe: DescribeRun): Progress {
  let loggedAt = performance.now();
  let interval = FIRST_LOG_INTERVAL;
  const timeLeft = createTimeLeft(loggedAt);
  let noun = 'point';
  /** Known from the header, which a run that is stopped at once does not have. */
  let nRuns: number | undefined;
  let nDone = 0;
  let nFresh = 0;
  let nFailed = 0;
  return {
    record(record) {
      if (record.type === 'header') {
        const { nPoints, nRepeats } = record;
        const isSearch = record.nRuns !== undefined;
        nRuns = nRunsOf(record);
        noun = nRepeats > 1 ? 'run' : 'point';
        const seeds = nRepeats > 1 ? ` with ${count(nRepeats, 'seed')}` : '';
        const part = record.shard ? `, shard ${record.shard.index}/${record.shard.count}` : '';
        const amount = isSearch ? `a search of up to ${count(nRuns, 'run')}` : count(nPoints, 'point') + seeds;
        stream.write(`${experiment}: running ${amount}${part}\n`);
      }
      if (record.type !== 'summary' && record.type !== 'failure') return;
      if (record.isFresh) nFresh++;
      else nDone++;
      if (record.type === 'failure') nFailed++;
    },
    underway(underway) {
      const now = performance.now();
      timeLeft.note(now, { done: nDone, total: nRuns ?? 0 });
      timeLeft.noteUnderway(now, underway);
      const running = now - loggedAt >= interval && describeFirst(underway, describe);
      if (!running) return;
      loggedAt = now;
      interval = Math.min(2 * interval, LONGEST_LOG_INTERVAL);
      const parts = [`${nDone}/${count(nRuns ?? 0, noun)}`, running, timeLeft.words(now)];
      stream.write(`${experiment}: ${parts.filter(Boolean).join(', ')}\n`);
    },
    end() {
      if (nRuns === undefined) return;
      const failed = nFailed > 0 ? `, ${nFailed} failed` : '';
      const fresh = nFresh > 0 ? `, and ${count(nFresh, 'run')} with fresh seeds` : '';
      stream.write(`${experiment}: ${nDone} of ${count(nRuns, noun)} done${fresh}${failed}\n`);
    },
  };
}
