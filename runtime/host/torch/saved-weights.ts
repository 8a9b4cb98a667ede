/** A stored result that names a file of weights is only reused while that file exists. */
import { existsSync } from 'node:fs';
import path from 'node:path';
import { SAVED_WEIGHTS } from '../../api/torch.ts';

/** `files` are those from whose folders a relative path may start. */
export const hasSavedWeights = (notes: readonly string[] | undefined, files: readonly string[]): boolean =>
  (notes ?? [])
    .filter((note) => note.startsWith(SAVED_WEIGHTS))
    .every((note) => files.some((file) => existsSync(path.resolve(file, '..', note.slice(SAVED_WEIGHTS.length)))));
