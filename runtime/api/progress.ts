/** The axes on which the progress of a training is measured: for budgets, and for values such as `loss[wallClock: 60 s]`. */
import type { MetricNeed } from './metric-needs.ts';

interface ProgressAxisInfo {
  readonly unit: '' | 's' | 'B';
  /** The word after an amount without a unit. */
  readonly noun?: string;
  readonly doc: string;
  readonly needs?: MetricNeed;
  /** Whether a run is read only after steps that complete a communication. */
  readonly countsCommunication?: true;
}

/** Apart from `step`, they are named after their metrics. */
export const PROGRESS_AXIS_NAMES = ['step', 'epochs', 'wallClock', 'communicationRounds', 'bytesUploaded'] as const;

export type ProgressAxis = (typeof PROGRESS_AXIS_NAMES)[number];

export const PROGRESS_AXES: Readonly<Record<ProgressAxis, ProgressAxisInfo>> = {
  step: { unit: '', noun: 'steps', doc: 'The number of steps.' },
  epochs: { unit: '', noun: 'epochs', doc: 'Passes over the training data.', needs: 'data' },
  wallClock: { unit: 's', doc: 'Simulated time.', needs: 'clock' },
  communicationRounds: {
    unit: '',
    noun: 'rounds',
    doc: 'Communication rounds.',
    needs: 'workers',
    countsCommunication: true,
  },
  bytesUploaded: { unit: 'B', doc: 'Bytes that a worker has sent.', needs: 'workers', countsCommunication: true },
};

export const isProgressAxis = (name: string): name is ProgressAxis => Object.hasOwn(PROGRESS_AXES, name);

/**
 * An amount on an axis, in base units. It stands for the last step that does not exceed it or, for rounds and bytes, the
 * step that has completed the last communication that fits.
 */
export interface Progress<Amount = number> {
  readonly axis: ProgressAxis;
  readonly amount: Amount;
}

/** Relative error of sums such as 500 times 0.1 s. */
const ROUNDING = 1e-9;

export const exceeds = (used: number, amount: number, tolerance = ROUNDING): boolean =>
  used > amount + tolerance * Math.abs(amount);
