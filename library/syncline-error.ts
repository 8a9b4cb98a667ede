/** The error of the library's functions. */
import type { FoundIssue } from './types.ts';

/** Nothing was run. The message is for the user. If the file has errors, they are in `issues`. */
export class SynclineError extends Error {
  readonly issues: readonly FoundIssue[];

  constructor(message: string, issues: readonly FoundIssue[] = []) {
    super(message);
    this.name = 'SynclineError';
    this.issues = issues;
  }
}
