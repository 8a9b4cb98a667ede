/** Says so if the points along an axis have the same results, which would otherwise read as a finding. */
import type { FailureRecord, SummaryRecord } from '../../api/run.ts';
import { quoted } from '../answers/words.ts';
import { draftOf } from '../comparison/sentences/draft.ts';
import { defineCaution } from './caution.ts';

type Run = SummaryRecord | FailureRecord;

/** Relative. Another order of a sum is not another result. */
const TOLERANCE = 1e-11;

export const identicalPoints = defineCaution({
  find({ study: { planned, results } }, { sentences }) {
    const runs = results.finished.filter((run) => run !== undefined);
    const varied = planned.axes
      .map((group) => group.axes.map(({ name }) => name))
      .filter((names) => runs.some((run) => names.some((name) => run.axes[name] !== runs[0].axes[name])));
    const identical = varied.filter((names) => areIdenticalAlong(names, runs));
    if (identical.length === 0) return undefined;
    const hasCurves = runs.some((run) => run.type === 'summary' && (run.course ?? run.trace));
    const hasVerdict = sentences.some(Boolean);
    const isEverywhere = identical.length === varied.length;
    return {
      axes: identical.flat(),
      hasCurves,
      isAnswer: isEverywhere || !hasVerdict,
      isSevere: isEverywhere && hasVerdict,
    };
  },
  word({ axes, hasCurves, isAnswer }) {
    const clause = `The points along ${axes.map(quoted).join(' and ')} are identical in every metric${hasCurves ? ' and curve' : ''}`;
    return { ...draftOf('sweep/identical', clause), role: isAnswer ? 'answer' : 'warning' };
  },
  place: ({ isAnswer }) => (isAnswer ? 'first' : 'last'),
  // Claims can state that results are equal on purpose.
  isSevere: ({ isSevere }, { study }) => isSevere && study.planned.claims.length === 0,
});

/** Compares the runs that have the same seed and the same values of all other axes. */
function areIdenticalAlong(names: readonly string[], runs: readonly Run[]): boolean {
  const first = new Map<string, Run>();
  let hasPair = false;
  for (const run of runs) {
    const others = Object.entries(run.axes).filter(([name]) => !names.includes(name));
    const key = JSON.stringify([run.repeat, others]);
    const earlier = first.get(key);
    if (!earlier) first.set(key, run);
    else if (run.type === 'summary' && earlier.type === 'summary') {
      if (!haveSameResults(earlier, run)) return false;
      // Diverged runs agree because they have no values.
      hasPair ||= !run.metrics.diverged;
    } else if (run.type !== earlier.type) return false;
  }
  return hasPair;
}

const haveSameResults = (one: SummaryRecord, other: SummaryRecord): boolean =>
  (['metrics', 'course', 'trace', 'particles', 'field'] as const).every((part) => areEqual(one[part], other[part]));

function areEqual(one: unknown, other: unknown): boolean {
  if (typeof one === 'number' && typeof other === 'number')
    return one === other || Math.abs(one - other) <= TOLERANCE * Math.abs(one);
  if (typeof one !== 'object' || typeof other !== 'object' || !one || !other) return one === other;
  const entries = Object.entries(one);
  return (
    entries.length === Object.keys(other).length &&
    entries.every(([key, value]) => areEqual(value, (other as Record<string, unknown>)[key]))
  );
}
