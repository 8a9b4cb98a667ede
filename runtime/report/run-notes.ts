/** Collects the notes of all runs, each once. */
import type { SummaryRecord } from '../api/run.ts';
import type { Results } from './results.ts';

const DATA = 'data: ';

/** If an axis selects the data set, each description of data names its value of that axis. */
export function notesOfRuns({ finished, grid, describePoint }: Results): readonly string[] {
  const runs = finished.filter((record) => record?.type === 'summary');
  return [...new Set(runs.flatMap(({ notes = [] }) => notes))].map((note) => {
    const hasNote = ({ notes = [] }: SummaryRecord): boolean => notes.includes(note);
    if (!note.startsWith(DATA) || runs.every(hasNote)) return note;
    const first = runs.find(hasNote)!;
    const axis = grid.axes.find(({ name }) =>
      runs.every((run) => hasNote(run) === (run.axes[name] === first.axes[name])),
    );
    return axis ? `${DATA}with ${describePoint(first.point, new Set([axis.name]))}, ${note.slice(DATA.length)}` : note;
  });
}
