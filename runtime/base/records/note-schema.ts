/** The stored form of notes, in records and reports. */
import * as v from 'valibot';
import { NOTE_ROLES } from '../../api/note.ts';

const note = v.object({
  code: v.string(),
  role: v.picklist(NOTE_ROLES),
  text: v.string(),
  data: v.exactOptional(v.record(v.string(), v.union([v.string(), v.number(), v.boolean()]))),
});

export const notesSchema = v.pipe(v.array(note), v.readonly());
