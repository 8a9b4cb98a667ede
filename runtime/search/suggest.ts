/**
 * Chooses the next point of a search by expected improvement: D. Jones et al., Efficient global optimization of expensive black-box
 * functions, Journal of Global Optimization 13, 1998. Two of three trials stay near the best point and use a smoother model. Without
 * them, a search of few runs explores until its end.
 */
import { errorFunction } from 'simple-statistics';
import { fit, modelOf, type Samples } from './gaussian-process.ts';
import { randomNumbers, spreadPlace } from './random-numbers.ts';
import { type Outcome, scoresOf } from './scores.ts';
import { allPoints, keyOf, type Place, type Point, placeOf, pointAt, type Space } from './space.ts';

export interface Trial {
  readonly point: Point;
  /** Missing while the run is in progress. */
  readonly outcome?: Outcome;
}

/** Evenly spread trials before the first prediction. */
const START = 5;
/** Half the width of the region near the best point. */
const NEAR = 0.2;
/**
 * Smallest difference to other trials in at least one axis, as a share of its range and divided by the number of trials. Results of training
 * runs have steps, in front of which a search would otherwise make many equal runs.
 */
const LEAST_DISTANCE = 0.5;
/** With fewer trials a sum cannot be told from a product. */
const FEWEST_FOR_SUM = 16;
/** Trials without a better point after which the whole space is searched again, because the best region is exhausted. */
const STUCK = 10;
/** Trials that the model reads; with more, only the best half and an even selection of the others. */
const MOST_SAMPLES = 120;

/**
 * The point of the next trial, or nothing if all points have run. It depends only on the arguments, and not on how many trials will
 * follow.
 */
export function suggest(space: Space, seed: number, trials: readonly Trial[]): Point | undefined {
  const { axes } = space;
  const random = randomNumbers(seed, trials.length);
  const anywhere = (): Place => axes.map(random);
  const tried = new Set(trials.map(({ point }) => keyOf(point)));
  const isNew = (point: Point): boolean => !tried.has(keyOf(point));
  const left = allPoints(space)?.filter(isNew);
  if (left?.length === 0) return undefined;
  const finished = trials.filter((trial): trial is Required<Trial> => trial.outcome !== undefined);
  if (trials.length < START || finished.length < 2) {
    const others = Array.from({ length: 400 }, anywhere);
    const spread = [spreadPlace(axes.length, seed, trials.length), ...others].map((place) => pointAt(space, place));
    return spread.find(isNew) ?? left?.[0];
  }

  let staysNear = trials.length % 3 !== 0;
  const choices = axes.map(({ form }) => form === 'choices');
  const scoresSoFar = scoresOf(
    finished.map(({ outcome }) => outcome),
    weightsOf(finished[0].outcome, 0),
  );
  if (finished.length - scoresSoFar.indexOf(Math.min(...scoresSoFar)) > STUCK && trials.length % 2 === 0)
    staysNear = false;
  const samples = samplesOf(space, finished, choices, weightsOf(finished[0].outcome, trials.length), staysNear);
  let lowest = Math.min(...samples.scores);
  const best = samples.places[samples.scores.indexOf(lowest)];
  let model = fit(samples, random);
  // Runs in progress count as if they had returned their prediction, so that the next one does something else.
  const pending = trials.filter(({ outcome }) => !outcome).map(({ point }) => placeOf(space, point));
  if (pending.length > 0) {
    const places = [...samples.places, ...pending];
    const scores = [...samples.scores, ...pending.map((place) => model.predict(place).mean)];
    model = modelOf({ ...samples, places, scores }, model.parameters);
    lowest = Math.min(...scores);
  }

  const candidates: { readonly place: Place; readonly point: Point; readonly gain: number }[] = [];
  const triedPlaces = [...samples.places, ...pending];
  const least = LEAST_DISTANCE / trials.length;
  const isFarFromTried = (place: Place): boolean =>
    !triedPlaces.some((other) => place.every((share, i) => Math.abs(share - other[i]) < least));
  const considerPoint = (point: Point): (typeof candidates)[number] => {
    const place = placeOf(space, point);
    const { mean, deviation } = model.predict(place);
    const gain =
      isNew(point) && isFarFromTried(place) ? logImprovement(lowest - mean, deviation) : Number.NEGATIVE_INFINITY;
    candidates.push({ place, point, gain });
    return candidates[candidates.length - 1];
  };
  const consider = (wanted: Place) => considerPoint(pointAt(space, wanted));
  /** Changes one coordinate and half of the others; choices are drawn anew. */
  const changed = (place: Place, size: number): Place => {
    const one = Math.floor(random() * axes.length);
    return place.map((v, i) => {
      if (i !== one && random() < 0.5) return v;
      if (choices[i]) return i === one || random() < 0.2 ? random() : v;
      const next = v + 2 * size * (random() + random() + random() - 1.5);
      const [from, to] = staysNear ? [best[i] - NEAR, best[i] + NEAR] : [0, 1];
      return Math.min(1, to, Math.max(0, from, next));
    });
  };
  if (left && !staysNear) for (const point of left) considerPoint(point);
  for (let k = 0; k < 400 && staysNear; k++) consider(changed(best, NEAR));
  if (!candidates.some(({ gain }) => gain > Number.NEGATIVE_INFINITY)) {
    staysNear = false;
    for (let k = 0; k < 400; k++) consider(anywhere());
    for (let k = 0; k < 200; k++) consider(changed(best, 10 ** (-3 * random())));
  }
  for (const start of candidates.toSorted((a, b) => b.gain - a.gain).slice(0, 4)) {
    for (let k = 0, size = 0.1, here = start; k < 60; k++) {
      const next = consider(changed(here.place, size));
      if (next.gain > here.gain) here = next;
      else size *= 0.9;
    }
  }
  const chosen = candidates.reduce((a, b) => (b.gain > a.gain ? b : a));
  return chosen.gain > Number.NEGATIVE_INFINITY ? chosen.point : left?.[0];
}

function samplesOf(
  space: Space,
  finished: readonly Required<Trial>[],
  choices: readonly boolean[],
  weights: readonly number[],
  isSmooth: boolean,
): Samples {
  const scores = scoresOf(
    finished.map(({ outcome }) => outcome),
    weights,
  );
  const kept = selected(scores);
  return {
    places: kept.map((i) => placeOf(space, finished[i].point)),
    scores: kept.map((i) => scores[i]),
    choices,
    typicalLength: isSmooth ? 2 : 0.5,
    isSum: finished.length >= FEWEST_FOR_SUM,
  };
}

function selected(scores: readonly number[]): readonly number[] {
  const all = scores.map((_, i) => i);
  if (all.length <= MOST_SAMPLES) return all;
  const ranked = all.toSorted((a, b) => scores[a] - scores[b] || a - b);
  const best = ranked.slice(0, MOST_SAMPLES / 2);
  const others = ranked.slice(MOST_SAMPLES / 2);
  const step = others.length / (MOST_SAMPLES / 2);
  return [...best, ...Array.from({ length: MOST_SAMPLES / 2 }, (_, i) => others[Math.floor(i * step)])];
}

/** With two goals, each trial prefers another share of them. */
function weightsOf({ values }: Outcome, trial: number): readonly number[] {
  if (values.length === 1) return [1];
  const share = (trial * 0.618034) % 1;
  return [share, 1 - share];
}

/** Logarithm of the expected improvement on the lowest score, if the predicted mean is lower by `gap`. */
function logImprovement(gap: number, deviation: number): number {
  const z = gap / deviation;
  const logDensity = -0.5 * z * z - 0.5 * Math.log(2 * Math.PI);
  // Far below 0 the formula would subtract nearly equal numbers.
  if (z < -4) return Math.log(deviation) + logDensity + Math.log((1 - 3 / z ** 2 + 15 / z ** 4) / z ** 2);
  return Math.log(deviation * (Math.exp(logDensity) + (z / 2) * (1 + errorFunction(z / Math.SQRT2))));
}
