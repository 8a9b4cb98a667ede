/** Durations on a network that changes. Phase k + 1 begins at `changes[k]`. */

export function phaseAt(changes: readonly number[], time: number): number {
  let phase = 0;
  while (phase < changes.length && changes[phase] <= time) phase++;
  return phase;
}

/**
 * The duration of work that begins at `start`, and would take `timeIn(phase)` if that phase lasted forever. It is
 * exactly the time of the first phase if no change affects it, and infinite if it never ends.
 */
export function durationOver(changes: readonly number[], start: number, timeIn: (phase: number) => number): number {
  let phase = phaseAt(changes, start);
  let time = timeIn(phase);
  let since = start;
  let remaining = 1;
  for (; phase < changes.length && changes[phase] < (since + remaining * time) * (1 - ROUNDING); phase++) {
    const next = timeIn(phase + 1);
    if (next === time) continue;
    remaining -= (changes[phase] - since) / time;
    since = changes[phase];
    time = next;
  }
  return since - start + remaining * time;
}

/** So that work which ends exactly when an outage begins is not held up by its last digit. */
const ROUNDING = 1e-13;
