/** Warns if an answer compares times, of which only some include compressing or aggregating. */
import type { ReportComparison } from '../../api/comparison.ts';
import { TIMED_WORK, type TimedWork } from '../../api/training.ts';
import { warningNote } from '../../base/notes/note.ts';
import { andList } from '../../base/text/and-list.ts';
import { quoted } from '../answers/words.ts';
import { type FinishedPoint, isAt } from '../results/finished-points.ts';
import { defineCaution } from './caution.ts';

/** The notes of runs on work that takes no simulated time. Their value `work` is a `TimedWork`. */
const FREE_WORK = 'training/free-work';
const MAX_NAMED = 3;

export const freeWork = defineCaution({
  find({ points }, { comparison }) {
    const found = comparison ? TIMED_WORK.flatMap((work) => unequalIn(work, comparison, points) ?? []) : [];
    return found.length > 0 ? found : undefined;
  },
  word: (found) =>
    found.map(({ work, timed, free, reason }) => {
      const text = `The times are not comparable, because they include the ${work} only for ${namesOf(timed)}. With ${namesOf(free)}, ${reason}.`;
      return warningNote(FREE_WORK, text, { work });
    }),
  replaces: (found, { code, data }) => code === FREE_WORK && found.some(({ work }) => work === data?.work),
});

/** The first ranking by time that has both candidates who pay for the work, and candidates who do not. */
function unequalIn(work: TimedWork, { criteria }: ReportComparison, points: readonly FinishedPoint[]) {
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
    if (free[0]?.note && timed.length > 0) return { work, timed, free, reason: free[0].note.text };
  }
  return undefined;
}

function namesOf(candidates: readonly { readonly name: string }[]): string {
  const names = candidates.map(({ name }) => quoted(name));
  const nShown = names.length > MAX_NAMED ? MAX_NAMED - 1 : MAX_NAMED;
  return andList(names.length > nShown ? [...names.slice(0, nShown), `${names.length - nShown} others`] : names);
}
