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
  if (filled.length === 0) return { nSteps: areSteps(updates, work) ? updates.length : 0 };
  const before = work[0].called - Math.max(filled[0].start, earlierEnd);
  const after = filled[filled.length - 1].end - work.reduce((last, { end }) => Math.max(last, end), 0);
  const idle = Math.round(Math.max(0, before) + Math.max(0, after));
  return { nSteps: filled.length, ...(idle > 0 && { idle }) };
}

/** A step can call several optimizers, so updates only count as steps if the same collectives precede each. */
function areSteps(updates: readonly number[], work: readonly Work[]): boolean {
  const starts = updates.toSorted((a, b) => a - b);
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
