/**
 * A name that a file declares hides a built-in one, so that no new built-in name can break a file. This is the one
 * exception for calls: these functions are as old as calls of kinds in methods, and released files rely on
 * `let norm = norm(v)` leaving `norm` callable.
 */
import { OLDER_FUNCTIONS } from '../../../runtime/api/reserved-words.ts';

/** Whether a call in a method means the built-in function even if a variable or a kind has its name. */
export const isOlderFunction = (name: string): boolean => OLDER_FUNCTIONS.has(name);
