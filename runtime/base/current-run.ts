/** Numbers the runs of a thread, so that a value can be kept for exactly one of them. */

let run = 0;

export function beginRun(): void {
  run++;
}

export const currentRun = (): number => run;
