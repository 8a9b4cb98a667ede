/**
 * The path of a file as GitHub shows it: relative to the repository, also if a step of a workflow runs in another
 * folder.
 */

import path from 'node:path';
import type { Environment } from '../../driver/environment.ts';
import { isInside } from '../../runtime/host/files/is-inside.ts';
import { withSlashes } from '../../runtime/host/files/with-slashes.ts';

/** Returns the path as given outside of workflows, for files outside of the repository, and for standard input. */
export function repositoryPath(file: string, { cwd, repository }: Pick<Environment, 'cwd' | 'repository'>): string {
  if (!repository || file === '-') return file;
  const absolute = path.resolve(cwd, file);
  return isInside(repository, absolute) ? withSlashes(path.relative(repository, absolute)) : file;
}
