/** A stored result that names a file of weights is only reused while that file exists. */
import { existsSync } from 'node:fs';
import path from 'node:path';
import type { NoteFields } from '../../api/note.ts';
import { savedWeightsFile } from '../../base/notes/saved-weights-file.ts';

/** `files` are those from whose folders a relative path may start. */
export function hasSavedWeights(result: NoteFields, files: readonly string[]): boolean {
  const saved = savedWeightsFile(result);
  return saved === undefined || files.some((file) => existsSync(path.resolve(file, '..', saved)));
}
