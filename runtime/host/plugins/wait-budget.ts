/** How long the language server may block for plugins. This only decides which calls continue in the background. */

/** Calls `wait` with the ms for which it may block. */
export type WaitBudget = <T>(wait: (ms: number) => T) => T;

/** ms for one call, and for all calls until the server reads its messages again. */
const PER_CALL = 50;
const PER_TURN = 200;

export function createWaitBudget(clock: { now(): number } = performance): WaitBudget {
  let spent: number | undefined;
  return (wait) => {
    if (spent === undefined) {
      spent = 0;
      setImmediate(() => {
        spent = undefined;
      });
    }
    const start = clock.now();
    const result = wait(Math.max(0, Math.min(PER_CALL, PER_TURN - spent)));
    spent += clock.now() - start;
    return result;
  };
}
