/** Finds the file in which a run has saved its weights. */
import type { NoteFields } from '../../api/note.ts';
import { notesOf } from './note.ts';

export const savedWeightsFile = (result: NoteFields): string | undefined =>
  notesOf(result)
    .find(({ code }) => code === 'weights/saved')
    ?.data?.file?.toString();
