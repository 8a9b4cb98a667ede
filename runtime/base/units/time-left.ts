/** Estimates the remaining time of a run from its recent pace, because later points are often larger. */
import type { RunsDone, Underway } from '../../api/report.ts';

/** ms before the first estimate. */
const FIRST_WORD = 1500;
/** The pace is stable once it differs by at most this factor between two consecutive periods. */
const STABLE_RATIO = 1.5;
/** ms after which an uneven pace gives an estimate too. */
const LONGEST_WAIT = 60_000;

interface Note {
  readonly at: number;
  readonly done: number;
}

export interface TimeLeft {
  /** `now` is in ms of any clock. */
  note(now: number, runs: RunsDone): void;
  noteUnderway(now: number, underway: Underway): void;
  /** `about 40 s left`; `undefined` until the pace has been stable. */
  words(now: number): string | undefined;
}

/** `started` is in ms of the same clock. */
export function createTimeLeft(started: number): TimeLeft {
  let notes: Note[] = [{ at: started, done: 0 }];
  let runs: RunsDone = { done: 0, total: 0 };
  let mayEndEarly = false;
  /** An estimate that has appeared stays. */
  let isStable = false;
  function reach(now: number, done: number): void {
    if (done > (notes.at(-1)?.done ?? 0)) {
      notes.push({ at: now, done });
      const isOverdue = now - started >= LONGEST_WAIT && notes[0].done > 0;
      isStable ||= isOverdue || (now - started >= FIRST_WORD && hasStablePace(notes));
    }
    // Only the second half of the elapsed time determines the pace.
    const half = (started + now) / 2;
    const first = notes.findLastIndex(({ at }) => at <= half);
    if (first > 0) notes = notes.slice(first);
  }
  return {
    note(now, finished) {
      runs = finished;
      reach(now, runs.done);
    },
    noteUnderway(now, underway) {
      mayEndEarly = underway.mayEndEarly;
      // The time before the first step, such as the start of Python, says nothing about the pace.
      if (underway.runs === 0 && notes.at(-1)?.done === 0) notes = [{ at: now, done: 0 }];
      reach(now, runs.done + underway.runs);
    },
    words(now) {
      const [first, last] = [notes[0], notes[notes.length - 1]];
      const nLeft = runs.total - last.done;
      if (!isStable || last.done === first.done || nLeft <= 0) return undefined;
      // Measured up to now, so that a slower pace shows before the next point finishes.
      const left = (nLeft * (now - first.at)) / (last.done - first.done);
      // Once runs have ended, the pace includes their early ends.
      return `${mayEndEarly && runs.done === 0 ? 'at most' : 'about'} ${formatDuration(left)} left`;
    },
  };
}

function hasStablePace(notes: readonly Note[]): boolean {
  const first = notes[0];
  const last = notes[notes.length - 1];
  const inner = notes.slice(1, -1);
  const middle = inner.find(({ at }) => at >= (first.at + last.at) / 2) ?? inner.at(-1);
  if (!middle) return false;
  const paceOf = (from: Note, to: Note): number => (to.done - from.done) / (to.at - from.at);
  const ratio = paceOf(first, middle) / paceOf(middle, last);
  return Math.max(ratio, 1 / ratio) <= STABLE_RATIO;
}

/** Rounds to the precision of the estimate: `8 s`, `40 s`, `3 min`, `2 h`. */
export function formatDuration(ms: number): string {
  const seconds = ms / 1000;
  if (seconds < 10) return `${Math.max(1, Math.round(seconds))} s`;
  if (seconds < 57.5) return `${Math.round(seconds / 5) * 5} s`;
  if (seconds < 3570) return `${Math.round(seconds / 60)} min`;
  return `${Math.round(seconds / 3600)} h`;
}
