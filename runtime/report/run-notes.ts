/** Collects the notes of all runs, each once. */
import type { SummaryRecord } from '../api/run.ts';
import { groupBy } from '../base/group-by.ts';
import { measuredNoteOf } from '../base/text/measured-notes.ts';
import type { Results } from './results.ts';

const DATA = 'data: ';

/**
 * If an axis selects the data set, each description of data names its value of that axis. Of notes that differ only in
 * a measured value, the most severe one is kept, with its point.
 */
export function notesOfRuns({ finished, grid, describePoint }: Results): readonly string[] {
  const runs = finished.filter((record) => record?.type === 'summary');

  function mostSevere(alike: readonly string[]): string {
    const severityOf = (note: string): number => measuredNoteOf(note)?.severity ?? 0;
    const note = alike.reduce((worst, other) => (severityOf(other) > severityOf(worst) ? other : worst));
    const affected = runs.filter(({ notes = [] }) => notes.includes(note));
    if (affected.length === runs.length) return note;
    const names = new Set(grid.axes.map(({ name }) => name));
    const place = names.size > 0 ? `with ${describePoint(affected[0].point, names)}, ` : '';
    const texts = new Set(alike);
    const count = runs.filter(({ notes = [] }) => notes.some((other) => texts.has(other))).length;
    return `${place}${note}${count > 1 ? ` (the most affected of ${count} such runs)` : ''}`;
  }

  const distinct = [...new Set(runs.flatMap(({ notes = [] }) => notes))];
  return [...groupBy(distinct, (note) => measuredNoteOf(note)?.kind ?? note).values()].map((alike) => {
    const [note] = alike;
    if (measuredNoteOf(note)) return mostSevere(alike);
    const hasNote = ({ notes = [] }: SummaryRecord): boolean => notes.includes(note);
    if (!note.startsWith(DATA) || runs.every(hasNote)) return note;
    const first = runs.find(hasNote)!;
    const axis = grid.axes.find(({ name }) =>
      runs.every((run) => hasNote(run) === (run.axes[name] === first.axes[name])),
    );
    return axis ? `${DATA}with ${describePoint(first.point, new Set([axis.name]))}, ${note.slice(DATA.length)}` : note;
  });
}
