/** The native SHA-256 function, for ids of runs and keys of the store. */
import { createHash } from 'node:crypto';

export const sha256 = (text: string): string => createHash('sha256').update(text).digest('hex');
