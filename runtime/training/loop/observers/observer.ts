/** The interface between the training loop and everything that reads or ends a run. */
import type { TrainingResult } from '../../../api/training.ts';
import type { Meter } from '../meter.ts';
import type { Training } from '../start-training.ts';

export type MetricRecord = Record<string, number | null>;

/** The loop pauses at step 0, and then at the earliest `nextStep` of all observers. It calls each of them in every pause. */
export interface Observer {
  /** The step of the next pause that it needs; `NEVER` for none. */
  nextStep(step: number): number;
  /** Called before the measurement, for the last observer first. Returns whether it needs the metrics of this step. */
  prepare(step: number): boolean;
  /** Called if no observer has asked for the metrics. Returns whether it may end the run here, and so needs them. */
  mayEnd?(step: number): boolean;
  /** Called after the measurement, if there was one. A returned result ends the run. */
  observe(step: number): TrainingResult | undefined;
  /** Adds the metrics that it defines, and that conditions can read. */
  addMetrics?(record: MetricRecord): void;
  /** Completes `metrics`, and returns its part of the result if the run ends here. The run must be able to go on afterwards. */
  result?(end: RunEnd & { readonly metrics: MetricRecord }): Partial<TrainingResult> | undefined;
}

export const NEVER = Number.POSITIVE_INFINITY;

export interface RunEnd {
  readonly step: number;
  /** Whether the run has reached its target or, without one, its full length. */
  readonly hasArrived: boolean;
  /** Whether it ends because nothing more fits its budget of time, rounds or bytes. */
  readonly isAtBudget?: boolean;
}

/** The run in the current pause. */
export interface ObservedRun {
  readonly training: Training;
  readonly meter: Meter;
  readonly hasDiverged: boolean;
  /** Whether it has diverged, or has taken all its steps or epochs. */
  readonly isLast: boolean;
  /** Whether `meter` has the values of this step. */
  readonly isMeasured: boolean;
  /** The metrics of the last measurement. The record is reused. */
  metrics(step: number): MetricRecord;
  /** The result of a run that is cut short here. */
  resultAt(step: number): TrainingResult;
  /** The result of a run that ends here. It also passes the iterate to `onEnd`. */
  endAt(end: RunEnd): TrainingResult;
}

export const NEEDS_REPEAT: TrainingResult = { metrics: {}, needsRepeat: true };
