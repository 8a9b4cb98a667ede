/** Finds the training steps in the trace of one rank. Times are in microseconds. */
import type { Work } from './read-trace.ts';

export interface Span {
  readonly start: number;
  readonly end: number;
}

export interface StepMarks {
  /** The spans of `ProfilerStep`, which only a profiler with a schedule records. */
  readonly steps: readonly Span[];
  /** The starts of `Optimizer.step`. */
  readonly updates: readonly number[];
  /** The end of the last kernel that was launched before the trace began. */
  readonly earlierEnd: number;
}

export interface TracedSteps {
  /** 0 if the trace does not show them. */
  readonly nSteps: number;
  /** Time of the steps before the first launch and after the last kernel, as for loading data. Absent if there is none. */
  readonly idle?: number;
}

/** `work`: the kernels of the GPU, in the order of their calls. */
export function stepsOf({ steps, updates, earlierEnd }: StepMarks, work: readonly Work[]): TracedSteps {
  // A loop that ends before the schedule leaves a last step without any work.
  const lastCall = work.at(-1)?.called ?? Number.NEGATIVE_INFINITY;
  const filled = steps.filter(({ start }) => start <= lastCall).sort((a, b) => a.start - b.start);
  if (filled.length === 0) return stepsOfUpdates(updates, work);
  const before = work[0].called - Math.max(filled[0].start, earlierEnd);
  const after = filled[filled.length - 1].end - endOf(work);
  return withIdle(filled.length, Math.max(0, before) + Math.max(0, after));
}

const endOf = (work: readonly Work[]): number => work.reduce((last, { end }) => Math.max(last, end), 0);

const withIdle = (nSteps: number, time: number): TracedSteps =>
  Math.round(time) > 0 ? { nSteps, idle: Math.round(time) } : { nSteps };

/** The kernels of n steps span only n - 1 of the pauses between steps, so the distance of the updates supplies the last one. */
function stepsOfUpdates(updates: readonly number[], work: readonly Work[]): TracedSteps {
  const starts = updates.toSorted((a, b) => a - b);
  if (!areSteps(starts, work)) return { nSteps: 0 };
  const nSteps = starts.length;
  const period = nSteps > 1 ? (starts[nSteps - 1] - starts[0]) / (nSteps - 1) : 0;
  return withIdle(nSteps, nSteps * period - (endOf(work) - work[0].called));
}

/** A step can call several optimizers, so updates only count as steps if the same collectives precede each. */
function areSteps(starts: readonly number[], work: readonly Work[]): boolean {
  const sent = work.filter(({ message }) => message);
  const [first, ...others] = starts.map((start, i) =>
    sent
      .filter(({ called }) => called < start && (i === 0 || called >= starts[i - 1]))
      .map(({ message }) => ` ${message?.collective} ${message?.size}`)
      .join(''),
  );
  // Collectives that follow an update are missing before the first one.
  return Boolean(first) && others.every((other) => other === others[0] && other.endsWith(first));
}
