/** Waits for a condition. Tests use this instead of fixed delays, and the error names the condition. */
import { HANG_LIMIT } from '../../hang-limit.ts';

/** Pauses grow, because asking a window takes processor time from the work that is awaited. */
const PAUSE_MS = { step: 50, max: 400 };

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
    await new Promise((resolve) => setTimeout(resolve, Math.min(PAUSE_MS.max, (nTries + 1) * PAUSE_MS.step)));
  }
}
