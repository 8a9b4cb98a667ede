/** Says when the loss of a training has risen, and from where. It needs the history or the trace of the run. */
import { mean } from 'simple-statistics';
import type { Note } from '../../api/note.ts';
import type { SummaryRecord } from '../../api/run.ts';
import { answerNote, warningNote } from '../../base/notes/note.ts';
import { withCommas } from '../../base/units/format.ts';
import { type FinishedPoint, labelsOf } from '../finished-points.ts';
import type { Results } from '../results.ts';
import { curveGrid } from '../statistics/curve-grid.ts';
import { curveOf, samplesIn, valueOnCurve } from '../statistics/curves.ts';
import type { Target } from '../training-target.ts';
import { quoted, rounded } from './words.ts';

/** Samples at the end that must all be high, so that one noisy value is not a rise. */
const LAST_SAMPLES = 3;
/** They must exceed the lowest value by this share of its size, and of what the run had gained until then. */
const MARGIN = 0.1;
const LOST_SHARE = 0.5;

interface Sample {
  readonly step: number;
  readonly value: number;
}

/** Of the mean over the seeds. */
function riseOf(
  runs: readonly SummaryRecord[],
  metric: string,
  results: Results,
): readonly [Sample, Sample] | undefined {
  const curves = runs.flatMap((run) => {
    const curve = curveOf(run);
    const values = curve && samplesIn(curve, metric);
    return values
      ? { steps: curve.steps, positions: curve.steps, isExtended: results.outcomeOf(run) === 'reached', values }
      : [];
  });
  if (curves.length < runs.length) return undefined;
  const samples = curveGrid(curves).positions.flatMap((step) => {
    const values = curves.map((curve) => valueOnCurve(curve, curve.values, step));
    return values.every((value) => value !== null) ? { step, value: mean(values) } : [];
  });
  if (samples.length < 2) return undefined;
  const lowest = samples.reduce((best, one) => (one.value < best.value ? one : best));
  const bound =
    lowest.value + Math.max(MARGIN * Math.abs(lowest.value), LOST_SHARE * (samples[0].value - lowest.value));
  const last = samples.slice(-Math.min(LAST_SAMPLES, samples.length - 1));
  return last.every(({ value }) => value > bound) ? [lowest, samples[samples.length - 1]] : undefined;
}

export function risenLoss(training: {
  readonly points: readonly FinishedPoint[];
  readonly results: Results;
  readonly target: Target;
  /** The metric of the first chart. */
  readonly drawn?: Target;
}): Note | undefined {
  const { points, results, target, drawn = target } = training;
  if (target.best !== 'low') return undefined;
  const risen = points.flatMap((point) => {
    // A divergence has its own sentence.
    if (point.runs.some(({ metrics }) => metrics.diverged)) return [];
    // Sweeps of short runs include bad settings on purpose.
    if (point.runs.every(({ course }) => course?.isUnused)) return [];
    // Results of earlier versions may have only the curve of the first seed.
    const runs = point.runs.slice(1).some(curveOf) ? point.runs : point.runs.slice(0, 1);
    const rise = riseOf(runs, target.metric, results);
    // A run that starts at a loss of 0 studies something else, such as the drift between minima.
    if (rise?.[0].step === 0 && rise[0].value === 0 && drawn.metric !== target.metric) return [];
    return rise ? [{ point, rise, nSeeds: runs.length }] : [];
  });
  if (risen.length === 0) return undefined;
  const [{ point, rise, nSeeds }] = risen;
  const [from, to] = rise.map(({ step, value }) => `${rounded(value, target.unit)} at step ${withCommas(step)}`);
  const subject =
    nSeeds > 1 ? `mean ${target.metric}` : `${target.metric}${point.runs.length > 1 ? ' of the first seed' : ''}`;
  const text = `${subject} rose from ${from} to ${to}`;
  const data = { metric: target.metric, from: rise[0].value, to: rise[1].value };
  if (results.grid.nPoints === 1) return answerNote('training/risen', `The ${text}.`, data);
  const others =
    risen.length > 1 ? `; it also rose at ${risen.length - 1} other ${risen.length === 2 ? 'point' : 'points'}` : '';
  return warningNote('training/risen', `With ${quoted(labelsOf([point], results)[0])}, the ${text}${others}.`, data);
}
