/** Which workers of a round count, from the times in ticks at which they arrive. */
import { toleranceAt } from './ticks.ts';

export interface Admission {
  /** In ascending order. */
  readonly workers: readonly number[];
  /** When the others are given up. */
  readonly close: number;
  /** Whether that is a deadline, instead of the arrival of the last of `workers`. */
  readonly isTimedOut: boolean;
}

/** `workers` are in ascending order, and `arrivals` has one time for each of them. */
export type AdmissionRule = (workers: readonly number[], arrivals: readonly number[]) => Admission;

export const admitAll: AdmissionRule = (workers, arrivals) => ({
  workers,
  close: arrivals.reduce((a, b) => Math.max(a, b), 0),
  isTimedOut: false,
});

/** The workers that arrive at most `ticks` after the first one. */
export const admitWithin =
  (ticks: number): AdmissionRule =>
  (workers, arrivals) => {
    const close = arrivals.reduce((a, b) => Math.min(a, b), Infinity) + ticks;
    const inTime = workers.filter((_, k) => arrivals[k] <= close + toleranceAt(close));
    return inTime.length < workers.length ? { workers: inTime, close, isTimedOut: true } : admitAll(workers, arrivals);
  };

/** Of workers that arrive together, those with lower numbers are first. */
export const admitAllBut =
  (nDropped: number): AdmissionRule =>
  (workers, arrivals) => {
    const sorted = new Float64Array(arrivals).sort();
    const count = workers.length - nDropped;
    const close = sorted[count - 1];
    let nAtClose = count - sorted.indexOf(close);
    const first = workers.filter((_, k) => arrivals[k] < close || (arrivals[k] === close && nAtClose-- > 0));
    return { workers: first, close, isTimedOut: false };
  };
