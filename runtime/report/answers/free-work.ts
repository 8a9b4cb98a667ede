/** Warns if an answer compares times, of which only some include compressing or aggregating. */
import type { ReportComparison } from '../../api/comparison.ts';
import type { Note } from '../../api/note.ts';
import type { ExperimentReport } from '../../api/report.ts';
import { TIMED_WORK, type TimedWork } from '../../api/training.ts';
import { withSentences } from '../../base/notes/answer.ts';
import { givenNotes, noteFields, warningNote } from '../../base/notes/note.ts';
import { andList } from '../../base/text/and-list.ts';
import { type FinishedPoint, isAt } from '../results/finished-points.ts';
import { quoted } from './words.ts';

/** The notes of runs on work that takes no simulated time. Their value `work` is a `TimedWork`. */
const FREE_WORK = 'training/free-work';
const MAX_NAMED = 3;

/** The warning replaces the note of the runs. */
export function withFreeWork(report: ExperimentReport, points: readonly FinishedPoint[]): ExperimentReport {
  const { comparison, structuredNotes } = report;
  if (!comparison || !structuredNotes?.some(({ code }) => code === FREE_WORK)) return report;
  const warnings = TIMED_WORK.flatMap((work) => warningOn(work, comparison, points) ?? []);
  if (warnings.length === 0) return report;
  const kept = givenNotes(report).filter(
    (note) =>
      typeof note === 'string' ||
      !warnings.some(({ data }) => note.code === FREE_WORK && note.data?.work === data?.work),
  );
  // The fields keep their order, so that a stored report is written again with the same bytes.
  const fields = { ...report, notes: undefined, structuredNotes: undefined, ...noteFields(kept) };
  const rest = Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined));
  return { ...(rest as unknown as ExperimentReport), answer: withSentences(report.answer, warnings) };
}

function warningOn(
  work: TimedWork,
  { criteria }: ReportComparison,
  points: readonly FinishedPoint[],
): Note | undefined {
  const rankings = criteria.filter(({ quantity }) => quantity.unit === 's').flatMap(({ conditions }) => conditions);
  for (const { ranking } of rankings) {
    const candidates = ranking.map(({ name, point }) => {
      const runs = points.find((one) => point && isAt(one, point))?.runs ?? [];
      const notes = runs.flatMap(({ structuredNotes }) => structuredNotes ?? []);
      const note = notes.find(({ code, data }) => code === FREE_WORK && data?.work === work);
      return { name, note, isTimed: runs.some(({ timedWork }) => timedWork?.includes(work)) };
    });
    const free = candidates.filter(({ note }) => note);
    const timed = candidates.filter(({ note, isTimed }) => isTimed && !note);
    if (!free[0]?.note || timed.length === 0) continue;
    const text = `The times are not comparable, because they include the ${work} only for ${namesOf(timed)}. With ${namesOf(free)}, ${free[0].note.text}.`;
    return warningNote(FREE_WORK, text, { work });
  }
  return undefined;
}

function namesOf(candidates: readonly { readonly name: string }[]): string {
  const names = candidates.map(({ name }) => quoted(name));
  const nShown = names.length > MAX_NAMED ? MAX_NAMED - 1 : MAX_NAMED;
  return andList(names.length > nShown ? [...names.slice(0, nShown), `${names.length - nShown} others`] : names);
}
