/** Sorts the notes of a report into the verdict, warnings that must stay visible, and notes that can be folded. */

import type { Note } from '../../api/note.ts';
import type { Answer, ExperimentReport } from '../../api/report.ts';
import { composeAnswer, sentencesOf } from '../../base/notes/answer.ts';
import { notesOf, textOfNote, warningNote } from '../../base/notes/note.ts';
import { PLAIN_TEXT } from '../../base/notes/read-plain-text.ts';
import { BEST_POINT, isPartial } from '../../charts/drawing/search-answer.ts';

export interface Headline {
  readonly answer: string | undefined;
  readonly warnings: readonly string[];
  readonly notes: readonly string[];
}

const isDescription = ({ role }: Note): boolean => role === 'description';

/** The main sentence of an answer, and those that continue it. */
export function verdictOf(answer: Answer | undefined): readonly Note[] {
  const sentences = sentencesOf(answer);
  const start = Math.max(
    0,
    sentences.findIndex(({ role }) => role === 'answer'),
  );
  const end = sentences.findIndex(({ data }, i) => i > start && !data?.continuesAnswer);
  return sentences.slice(start, end < 0 ? undefined : end);
}

export function headlineOf(report: ExperimentReport): Headline {
  const { answer, warnings, notes } = sortNotes(report);
  return { answer, warnings: warnings.map(({ text }) => asSentence(text)), notes };
}

/** As `headlineOf`, but the warnings keep their codes. */
export function sortNotes(
  report: ExperimentReport,
): Omit<Headline, 'warnings'> & { readonly warnings: readonly Note[] } {
  const sentences = sentencesOf(report.answer);
  const verdict = verdictOf(report.answer && { ...report.answer, sentences });
  const others = [
    ...(report.warnings ?? []).map(({ message }) => warningNote(PLAIN_TEXT, message)),
    ...sentences.filter((note) => !verdict.includes(note)),
    ...searchWarnings(report, verdict[0]),
    ...notesOf(report),
  ];
  const engines = report.engines.map(({ name }) => `\`${name}\``).join(' and ');
  const fidelity = engines ? [`the network is simulated with fidelity ${engines}`] : [];
  return {
    answer: composeAnswer(verdict, report.answer)?.text,
    warnings: others.filter((note) => !isDescription(note)),
    notes: [...others.filter(isDescription).map(textOfNote), ...fidelity].map(asSentence),
  };
}

/** The text of an answer without its descriptions, and these, for outputs that print all warnings with the answer. */
export function splitDescriptions(answer: Answer | undefined): {
  readonly text: string;
  readonly notes: readonly string[];
} {
  const [first, ...others] = sentencesOf(answer);
  const kept = composeAnswer([first, ...others.filter((note) => !isDescription(note))], answer);
  return { text: kept?.text ?? '', notes: others.filter(isDescription).map(textOfNote) };
}

export const asSentence = (text: string): string =>
  text.replace(/^[a-z](?=[a-z]*:? (?!=))/, (first) => first.toUpperCase()).replace(/[^.?!]$/, '$&.');

/** The answer of several independent searches covers only the best one. */
function searchWarnings({ searches = [] }: ExperimentReport, answer: Note | undefined): readonly Note[] {
  if (searches.length < 2 || answer?.code !== BEST_POINT || !answer.data?.isFound) return [];
  const nIncomplete = searches.filter(({ best }) => best.length === 0 || isPartial(best[0])).length;
  const nAtEnds = searches.filter(({ atEnds }) => atEnds).length;
  return [
    ...(nIncomplete > 0
      ? [warningNote('search/missing', `Results are missing for ${nIncomplete} of ${searches.length} searches.`)]
      : []),
    ...(nAtEnds > 0
      ? [
          warningNote(
            'search/at-ends',
            `In ${nAtEnds} of ${searches.length} searches, a best value is at an end of its range.`,
          ),
        ]
      : []),
  ];
}
