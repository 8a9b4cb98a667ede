/**
 * The memory of the machine that checks or runs. Code for Node tells it (`runtime/host/process/tell-memory.ts`); a browser does
 * not know it.
 */

/** B that browsers give to a page at most. */
const OF_BROWSERS = 16e9;

let measure = (): number => OF_BROWSERS;

/** B */
export const memoryOfMachine = (): number => measure();

export function useMemoryOfMachine(given: () => number): void {
  measure = given;
}
