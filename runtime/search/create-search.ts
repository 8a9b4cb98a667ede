/**
 * The runs of one search, in order. Run k is chosen from the outcomes of the runs up to k - `AT_ONCE`, also if later ones have already
 * ended. So the runs depend neither on their speed, nor on the number of workers, nor on how many will follow.
 */
import { mean } from 'simple-statistics';
import type { Outcome } from './scores.ts';
import { allPoints, type Point, type Space } from './space.ts';
import { suggest } from './suggest.ts';

/** Runs of a search that can be in progress at the same time. */
export const AT_ONCE = 4;

/** Smaller sets are searched in a good order, so that the best point comes early, although all will run. */
const MOST_MODELLED = 250;

export interface SearchRun {
  /** From 0, in the order in which points were chosen. */
  readonly trial: number;
  /** The seed of the run is the seed of the experiment plus this number. */
  readonly repeat: number;
  readonly point: Point;
}

export interface SearchOptions {
  readonly seed: number;
  /** Largest number of runs per point, each with its own seed. */
  readonly nRepeats: number;
  /** Number of runs; infinite if something else ends the search. */
  readonly budget: number;
}

export interface PointSearch {
  /** The next run; `wait` if it depends on runs in progress; `undefined` if there are no more. */
  next(): SearchRun | 'wait' | undefined;
  finish(run: SearchRun, outcome: Outcome): void;
}

interface TrialSoFar {
  readonly point: Point;
  readonly outcomes: (Outcome | undefined)[];
}

export function createSearch(space: Space, { seed, nRepeats, budget }: SearchOptions): PointSearch {
  const runs: SearchRun[] = [];
  const outcomes = new Map<SearchRun, Outcome>();
  const all = allPoints(space);
  /** A budget for all of many points needs no model, which would take longer than most runs. */
  const isWhole = all !== undefined && all.length > MOST_MODELLED && all.length * nRepeats <= budget;

  const everyPoint = (index: number): SearchRun | undefined => {
    const trial = Math.floor(index / nRepeats);
    return all && trial < all.length ? { trial, repeat: index % nRepeats, point: all[trial] } : undefined;
  };
  const chosen = (index: number): SearchRun | undefined => {
    const trials = trialsSoFar(runs, (run, k) => (k <= index - AT_ONCE ? outcomes.get(run) : undefined));
    const again = nRepeats > 1 ? worthRepeating(trials, nRepeats) : undefined;
    if (again !== undefined) {
      return { trial: again, repeat: trials[again].outcomes.length, point: trials[again].point };
    }
    const known = trials.map((trial) => ({ point: trial.point, outcome: meanOf(trial) }));
    const point = suggest(space, seed, known);
    return point && { trial: trials.length, repeat: 0, point };
  };
  return {
    next: () => {
      const index = runs.length;
      if (index >= budget) return undefined;
      if (!isWhole && runs.slice(0, Math.max(0, index - AT_ONCE + 1)).some((run) => !outcomes.has(run))) return 'wait';
      const run = isWhole ? everyPoint(index) : chosen(index);
      if (run) runs.push(run);
      return run;
    },
    finish: (run, outcome) => outcomes.set(run, outcome),
  };
}

/** A search whose points are known before its first run. */
export function searchOfPoints(points: readonly Point[]): PointSearch {
  const runs = points.map((point, trial): SearchRun => ({ trial, repeat: 0, point }));
  return { next: () => runs.shift(), finish: () => {} };
}

function trialsSoFar(
  runs: readonly SearchRun[],
  outcomeOf: (run: SearchRun, index: number) => Outcome | undefined,
): readonly TrialSoFar[] {
  const trials: TrialSoFar[] = [];
  runs.forEach((run, index) => {
    trials[run.trial] ??= { point: run.point, outcomes: [] };
    trials[run.trial].outcomes[run.repeat] = outcomeOf(run, index);
  });
  return trials;
}

/** The mean over the finished runs of a point. It misses its condition as soon as one of them does. */
function meanOf({ outcomes }: TrialSoFar): Outcome | undefined {
  const finished = outcomes.filter((outcome) => outcome !== undefined);
  if (finished.length === 0) return undefined;
  const missedBy = mean(finished.map((outcome) => outcome.missedBy ?? 0));
  const values = finished[0].values.map((_, goal) => mean(finished.map((outcome) => outcome.values[goal])));
  return { values, ...(missedBy > 0 && { missedBy }) };
}

/** Points before one is repeated. */
const FEWEST_TRIALS = 5;

/**
 * The point that looks best, if it has not had all its runs. One that was only lucky soon falls behind, and the next one is repeated; the others
 * keep a single run.
 */
function worthRepeating(trials: readonly TrialSoFar[], nRepeats: number): number | undefined {
  if (trials.length < FEWEST_TRIALS) return undefined;
  let best: { readonly trial: number; readonly value: number } | undefined;
  trials.forEach((trial, index) => {
    const found = meanOf(trial);
    if (!found || found.missedBy || !(found.values[0] < (best?.value ?? Number.POSITIVE_INFINITY))) return;
    best = { trial: index, value: found.values[0] };
  });
  return best && trials[best.trial].outcomes.length < nRepeats ? best.trial : undefined;
}
