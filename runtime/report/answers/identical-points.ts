/** Says so if the points along an axis have the same results, which would otherwise read as a finding. */
import type { Experiment } from '../../api/plan.ts';
import type { Answer } from '../../api/report.ts';
import type { FailureRecord, SummaryRecord } from '../../api/run.ts';
import { composeAnswer, sentencesOf, withSentences } from '../../base/notes/answer.ts';
import { answerNote, warningNote } from '../../base/notes/note.ts';
import type { Results } from '../results/results.ts';
import { quoted } from './words.ts';

type Run = SummaryRecord | FailureRecord;

/** Relative. Another order of a sum is not another result. */
const TOLERANCE = 1e-11;

export function withIdenticalPoints(
  answer: Answer | undefined,
  { axes, claims }: Experiment,
  { finished }: Results,
): Answer | undefined {
  const runs = finished.filter((run) => run !== undefined);
  const varied = axes
    .map((group) => group.axes.map(({ name }) => name))
    .filter((names) => runs.some((run) => names.some((name) => run.axes[name] !== runs[0].axes[name])));
  const identical = varied.filter((names) => areIdenticalAlong(names, runs));
  if (identical.length === 0) return answer;
  const names = identical.flat().map(quoted).join(' and ');
  const hasCurves = runs.some((run) => run.type === 'summary' && (run.course ?? run.trace));
  const sentence = `The points along ${names} are identical in every metric${hasCurves ? ' and curve' : ''}.`;
  const code = 'sweep/identical';
  if (!answer) return composeAnswer([answerNote(code, sentence)]);
  if (identical.length < varied.length) return withSentences(answer, [warningNote(code, sentence)]);
  // Claims can state that results are equal on purpose.
  const isWarning = answer.isWarning || claims.length === 0;
  return composeAnswer([answerNote(code, sentence), ...sentencesOf(answer)], { isWarning });
}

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
