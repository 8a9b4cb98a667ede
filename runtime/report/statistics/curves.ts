/** Reads the curve of a run on any axis of progress. Charts, columns, claims and sentences all use `valueOnCurve`. */
import { exceeds, type Progress } from '../../api/progress.ts';
import type { Metrics, SummaryRecord } from '../../api/run.ts';
import { type Course, roundSample } from '../../api/training.ts';

export type Samples = readonly (number | null)[];

const curves = new WeakMap<SummaryRecord, Course>();

/** The stored samples of a run, with its last step. */
export function curveOf(run: SummaryRecord): Course | undefined {
  const stored = run.trace ?? run.course;
  if (stored && !curves.has(run)) curves.set(run, withLastStep(stored, run.metrics));
  return curves.get(run);
}

/** Adds the final `metrics` as a sample, unless the curve has that step or the run has diverged. */
export function withLastStep(curve: Course, metrics: Metrics): Course {
  if (metrics.diverged || !(Number(metrics.steps) > Number(curve.steps.at(-1)))) return curve;
  const columns = Object.entries(curve.values).map(([name, samples]) => [
    name,
    [...samples, metrics[name === 'wallClock' ? 'elapsedTime' : name] ?? null],
  ]);
  return { steps: [...curve.steps, Number(metrics.steps)], values: Object.fromEntries(columns) };
}

/** `undefined` if the curve lacks the metric. */
export function samplesIn({ steps, values }: Course, metric: string): Samples | undefined {
  if (metric === 'step') return steps;
  if (Object.hasOwn(values, metric)) return values[metric];
  return metric === 'elapsedTime' ? values.wallClock : undefined;
}

/** Whether samples can be positions on an axis. */
export const isAscending = (samples: Samples): samples is readonly number[] =>
  samples.every((value, k) => value !== null && (k === 0 || !exceeds(Number(samples[k - 1]), value, STORED_PRECISION)));

/** Relative error of the samples that a run stores without a trace. */
export const STORED_PRECISION = 1e-5;

/** The steps of a run, and where they are on an axis. */
export interface PlacedCurve {
  readonly steps: readonly number[];
  readonly positions: readonly number[];
  /** Whether the run has reached its target, and so keeps its last value. */
  readonly isExtended: boolean;
}

/** The index of the last position that does not exceed `position`, or -1. */
export function indexAt(positions: readonly number[], position: number): number {
  let low = -1;
  for (let high = positions.length; high - low > 1; ) {
    const middle = (low + high) >> 1;
    if (exceeds(positions[middle], position)) high = middle;
    else low = middle;
  }
  return low;
}

/**
 * The value after the last step that does not exceed `position`. If steps between two samples were not stored, it is
 * interpolated linearly. `null` outside of the run.
 */
export function valueOnCurve(
  { steps, positions, isExtended }: PlacedCurve,
  samples: Samples,
  position: number,
): number | null {
  const k = indexAt(positions, position);
  if (k < 0) return null;
  const before = samples[k] ?? null;
  if (!exceeds(position, positions[k])) return before;
  if (k === positions.length - 1) return isExtended ? before : null;
  if (steps[k + 1] === steps[k] + 1) return before;
  const after = samples[k + 1] ?? null;
  if (before === null || after === null) return null;
  return before + ((after - before) * (position - positions[k])) / (positions[k + 1] - positions[k]);
}

/** `loss[wallClock: t]` of one run. */
export function valueAtProgress(
  run: SummaryRecord,
  metric: string,
  { axis, amount }: Progress,
  isExtended: boolean,
): number | null {
  const curve = curveOf(run);
  const positions = curve && samplesIn(curve, axis);
  const samples = curve && samplesIn(curve, metric === 'steps' ? 'step' : metric);
  if (!curve || !samples || !positions || positions[0] === null || Number.isNaN(amount)) return null;
  const placed = { steps: curve.steps, positions: positions as readonly number[], isExtended };
  return valueOnCurve(placed, samples, run.trace || axis === 'step' ? amount : asStored(amount, placed.positions));
}

/** Without a trace, positions are rounded. Returns the one that stands for `position`, or else `position` itself. */
function asStored(position: number, positions: readonly number[]): number {
  const rounded = roundSample(position);
  return positions.includes(rounded) ? rounded : position;
}
