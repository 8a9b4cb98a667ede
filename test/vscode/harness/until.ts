/** Waits for a condition. Tests use this instead of fixed delays, and the error names the condition. */
import { HANG_LIMIT } from '../../hang-limit.ts';

const INTERVAL_MS = 50;

/** The first result that is neither `undefined` nor `false`. The condition receives the number of earlier attempts. */
export async function until<T>(
  what: string,
  condition: (nTries: number) => T | undefined | false | Promise<T | undefined | false>,
): Promise<T> {
  const end = Date.now() + HANG_LIMIT;
  for (let nTries = 0; ; nTries++) {
    const value = await condition(nTries);
    if (value !== undefined && value !== false) return value;
    if (Date.now() > end) throw new Error(`waited ${HANG_LIMIT / 1000} s in vain until ${what}`);
    await new Promise((resolve) => setTimeout(resolve, INTERVAL_MS));
  }
}
