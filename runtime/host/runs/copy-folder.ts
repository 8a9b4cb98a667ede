/** The temporary folder in which a stored run with edited texts runs again. It mirrors the root of the file system. */
import path from 'node:path';

export const COPY_PREFIX = 'syncline-repeat-';

const COPY_FOLDER = new RegExp(`^.*[/\\\\]${COPY_PREFIX}\\w{6}[/\\\\]`);

/** The path that `file` stands for if it is in a copy of the project at `root`, otherwise `file`. */
export const outsideCopy = (root: string, file: string): string =>
  file.replace(COPY_FOLDER, () => path.parse(root).root);
