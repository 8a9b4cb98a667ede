/** The note by which a run says that its final loss is not finite. */
import type { NoteFields } from '../../api/note.ts';

/** The final loss is NaN or infinite, although the weights are finite. For a sampler, `nOutside` counts the particles. */
export const NOT_FINITE = 'train/not-finite';

export const hasNonFiniteLoss = ({ structuredNotes }: NoteFields): boolean =>
  structuredNotes?.some(({ code }) => code === NOT_FINITE) ?? false;
