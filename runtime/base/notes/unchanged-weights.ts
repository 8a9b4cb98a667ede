/** The note of a run whose written optimizer has never changed a weight. Answers and trial runs look for it. */
import { warningNote } from './note.ts';

export const UNCHANGED_WEIGHTS = warningNote('training/unchanged-weights', 'the optimizer never changed the weights');
