/** Replaces the separators of a Windows path by `/`. On other systems a backslash is part of a name, and stays. */
import path from 'node:path';

export const withSlashes = (file: string): string => file.replaceAll(path.sep, '/');
