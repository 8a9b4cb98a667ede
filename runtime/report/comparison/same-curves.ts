/** Compares runs that follow the same curve over steps, but whose budget has ended one of them between two tests of the target. */

import type { SummaryRecord } from '../../api/run.ts';
import { roundSample } from '../../api/training.ts';
import type { BoundedRecord } from '../statistics/cost-range.ts';
import { metricAtEnd } from '../statistics/cost-range.ts';
import { curveOf } from '../statistics/curves.ts';
export interface ReachingRun {
  readonly record: BoundedRecord;
  /** The compared cost. */
  readonly metric: string;
  /** Identifies what the run had to reach. */
  readonly target: string;
}

/** Whether `first` has the lower cost with each seed, at whichever untested step both have arrived. */
export function isAheadOnSameCurves(first: readonly ReachingRun[] = [], other: readonly ReachingRun[] = []): boolean {
  if (first.length === 0 || first.length !== other.length) return false;
  return first.every((run, i) => run.target === other[i].target && isAhead(run.record, other[i].record, run.metric));
}

function isAhead(first: BoundedRecord, other: BoundedRecord, metric: string): boolean {
  // Another trial of a search may have arrived earlier.
  if (other.lowerEnds || !haveSameCurve(first, other)) return false;
  const [ours, theirs] = [first, other].map(({ untested }) => untested?.samples?.[metric] ?? []);
  // A run that its budget has ended earlier can have the lower total, although each of its steps costs more.
  const getsFurther = Number(first.metrics.steps) >= Number(other.metrics.steps);
  const costsLess = Number(metricAtEnd(first, metric)) < Number(metricAtEnd(other, metric));
  return getsFurther && costsLess && theirs.length > 0 && theirs.every((cost, k) => ours[k] < cost);
}

/** By the checksums of their untested iterates if these cover the same steps, and by the losses that both have stored. */
function haveSameCurve(a: SummaryRecord, b: SummaryRecord): boolean {
  const lastTest = a.untested?.after?.steps;
  if (lastTest === undefined || lastTest !== b.untested?.after?.steps) return false;
  const common = commonSamples(a, b);
  if (!common.every(({ areEqual }) => areEqual)) return false;
  const [steps, otherSteps] = [a, b].map(({ untested }) => untested?.samples?.steps ?? []);
  const checksum = a.untested?.checksum;
  // On a device, the checksum is only the sum of the steps.
  const coversIterates = checksum !== undefined && checksum !== steps.reduce((sum, step) => sum + step, 0);
  if (coversIterates && String(steps) === String(otherSteps)) return checksum === b.untested?.checksum;
  return common.some(({ step }) => step > lastTest);
}

/** For the first metric of their curves, which belongs to the problem. */
function commonSamples(a: SummaryRecord, b: SummaryRecord): readonly { step: number; areEqual: boolean }[] {
  const [ours, theirs] = [a, b].map(curveOf);
  const [metric] = Object.keys(ours?.values ?? {});
  if (!ours || !theirs?.values[metric]) return [];
  const byStep = new Map(theirs.steps.map((step, k) => [step, theirs.values[metric][k]]));
  return ours.steps.flatMap((step, k) => {
    const value = ours.values[metric][k];
    const other = byStep.get(step) ?? null;
    return value === null || other === null ? [] : { step, areEqual: roundSample(value) === roundSample(other) };
  });
}
