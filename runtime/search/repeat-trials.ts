/** Decides which points of a search get further seeds, and how many runs are kept for that. */
import { mean } from 'simple-statistics';
import type { Outcome } from './scores.ts';
import type { Point } from './space.ts';

export interface TrialSoFar {
  readonly point: Point;
  /** By repeat; `undefined` while the search may not read it yet. */
  readonly outcomes: (Outcome | undefined)[];
  /** The mean of these. */
  outcome?: Outcome;
}

export interface SeedBudget {
  /** Runs of a leader. A very small budget allows fewer than `repeat` asks for. */
  readonly nSeeds: number;
  /** Runs that are kept for the leaders, after all other outcomes are known. */
  readonly nReserved: number;
}

const MAX_LEADERS = 3;
/** Further leaders than the first get at most this share of the budget. */
const RESERVED_SHARE = 0.25;

export function seedBudget(nRepeats: number, budget: number): SeedBudget {
  const nFurther = Math.min(nRepeats - 1, Math.floor(budget / 2));
  const nLeaders = Math.min(MAX_LEADERS, Math.floor((RESERVED_SHARE * budget) / Math.max(1, nFurther)));
  return { nSeeds: 1 + nFurther, nReserved: nFurther * Math.max(1, nLeaders) };
}

export const hasResult = ({ outcome }: TrialSoFar): boolean =>
  outcome !== undefined && !outcome.missedBy && outcome.values[0] < Number.POSITIVE_INFINITY;

/**
 * The trial of each further run, best first. A trial gets all its missing seeds or none, because it cannot win with fewer.
 * `includesAll`: also trials without a result.
 */
export function finalRepeats(
  trials: readonly TrialSoFar[],
  nSeeds: number,
  nRuns: number,
  includesAll: boolean,
): number[] {
  const scoreOf = (i: number): number =>
    hasResult(trials[i]) ? Number(trials[i].outcome?.values[0]) : Number.MAX_VALUE;
  const ranked = [...trials.keys()]
    .filter((i) => includesAll || hasResult(trials[i]))
    .sort((a, b) => scoreOf(a) - scoreOf(b));
  const repeats: number[] = [];
  for (const trial of ranked) {
    const nMissing = nSeeds - trials[trial].outcomes.length;
    if (repeats.length + nMissing <= nRuns) for (let k = 0; k < nMissing; k++) repeats.push(trial);
  }
  return repeats;
}

/** The mean over the finished runs of a point. It misses its condition as soon as one of them does. */
export function meanOf({ outcomes }: TrialSoFar): Outcome | undefined {
  const finished = outcomes.filter((outcome) => outcome !== undefined);
  if (finished.length === 0) return undefined;
  const missedBy = mean(finished.map((outcome) => outcome.missedBy ?? 0));
  const values = finished[0].values.map((_, goal) => {
    const each = finished.map((outcome) => outcome.values[goal]);
    // The compensated sum of `mean` would give NaN.
    return each.includes(Number.POSITIVE_INFINITY) ? Number.POSITIVE_INFINITY : mean(each);
  });
  return { values, ...(missedBy > 0 && { missedBy }), atRungs: finished[0].atRungs };
}

/** Points before one is repeated. */
const FEWEST_TRIALS = 5;

/**
 * The point that looks best, if it has not had all its runs. One that was only lucky soon falls behind, and the next one is repeated; the others
 * keep a single run.
 */
export function worthRepeating(
  trials: readonly TrialSoFar[],
  remembered: readonly number[],
  nRepeats: number,
): number | undefined {
  if (trials.length < FEWEST_TRIALS) return undefined;
  let best: { readonly trial: number; readonly value: number } | undefined;
  for (const index of remembered) {
    const found = trials[index].outcome;
    if (!found || found.missedBy || !(found.values[0] < (best?.value ?? Number.POSITIVE_INFINITY))) continue;
    best = { trial: index, value: found.values[0] };
  }
  return best && trials[best.trial].outcomes.length < nRepeats ? best.trial : undefined;
}
