/**
 * Explains errors of the file system in a sentence: whether a file cannot be written, and whether another try may
 * succeed.
 */
import { TryAgainError, UsageError } from './environment.ts';

/** Error codes of temporary failures. */
const PASSING = new Set([
  'ENOSPC',
  'EDQUOT',
  'EFBIG',
  'EIO',
  'ESTALE',
  'EAGAIN',
  'EBUSY',
  'EMFILE',
  'ENFILE',
  'ETIMEDOUT',
]);

const REASONS: Readonly<Record<string, string>> = {
  ENOSPC: 'the disk is full',
  EDQUOT: 'the disk quota is exceeded',
  EROFS: 'the file system is read-only',
  EACCES: 'permission denied',
  EPERM: 'permission denied',
  ENOTDIR: 'part of the path is a file, not a folder',
  EEXIST: 'part of the path is a file, not a folder',
  EISDIR: 'it is a folder',
};

/** `place` as it is named in the message, such as a path in backticks. */
export function notWritten(place: string, error: unknown): UsageError | TryAgainError {
  const { code = '', message } = error as NodeJS.ErrnoException;
  return failure(code, `${place} cannot be written to: ${REASONS[code] ?? message}`);
}

export function notRead(place: string, error: unknown): UsageError {
  const { code = '', message } = error as NodeJS.ErrnoException;
  return new UsageError(`${place} cannot be read: ${REASONS[code] ?? message}`);
}

/** Any other error of the system, as the system words it. */
export const failureOf = ({ code = '', message }: NodeJS.ErrnoException): UsageError | TryAgainError =>
  failure(code, message);

const failure = (code: string, message: string): UsageError | TryAgainError =>
  new (PASSING.has(code) ? TryAgainError : UsageError)(message);

/** Whether it is an error of the system, and not a mistake of the program. */
export const isOfSystem = (error: unknown): error is NodeJS.ErrnoException =>
  error instanceof Error && 'syscall' in error && 'code' in error;

/**
 * Returns what `work` returns. @throws UsageError for permanent failures of the system, TryAgainError for temporary
 * ones.
 */
export function orNotWritten<T>(place: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    throw isOfSystem(error) ? notWritten(place, error) : error;
  }
}
