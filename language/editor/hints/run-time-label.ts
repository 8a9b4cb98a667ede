/** The time that the editor shows after the title of an experiment. Times below 1 s are left out. */
import type { Experiment } from '../../../runtime/api/plan.ts';
import { countRuns } from '../../../runtime/base/expr/searched-axes.ts';
import { choosingSeconds } from '../../semantics/estimates/choosing-seconds.ts';
import { isUpperBound, roughTime } from '../../semantics/estimates/estimate-time.ts';

/** The machine on which the experiments of an editor run. Diagnostics do not depend on it. */
export interface Machine {
  /** Worker threads of a run. */
  readonly nWorkers: number;
  /** Absent where nothing is measured, as in a browser. */
  readonly readTimes?: () => Promise<MeasuredTimes>;
}

export interface MeasuredTimes {
  /** s of the last run that computed points of this experiment, if it has not changed since. */
  lastRunOf(experiment: Experiment): number | undefined;
  /** The factor from an estimate to the time on this machine. */
  factor(): number;
}

/** s; a shorter estimate stays below 1 s on any machine, so the speed need not be measured for it. */
const NEGLIGIBLE = 0.05;

/** `last run 6.1 s`. */
export const measuredLabel = (seconds: number): string | undefined =>
  seconds >= 1 ? `last run ${roughTime(seconds, 2)}` : undefined;

/** `~2 s` or `up to ~2 s`, from the estimate in s on one core. */
export function estimatedLabel(
  experiment: Experiment,
  onOneCore: number,
  nWorkers: number,
  times: MeasuredTimes | undefined,
): string | undefined {
  if (onOneCore < NEGLIGIBLE) return undefined;
  const alone = choosingSeconds(experiment);
  const nominal = alone + (onOneCore - alone) / Math.min(nWorkers, countRuns(experiment));
  const budget = experiment.search?.budget;
  const seconds = budget && 'seconds' in budget ? nominal : nominal * (times?.factor() ?? 1);
  return seconds >= 1 ? `${isUpperBound(experiment) ? 'up to ' : ''}~${roughTime(seconds)}` : undefined;
}
