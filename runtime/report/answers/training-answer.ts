/** The answer of a training: which runs reached their target and who was first, which diverged, or how they ended. */

import type { Note } from '../../api/note.ts';
import type { Experiment } from '../../api/plan.ts';
import type { Answer } from '../../api/report.ts';
import { spreadOf } from '../../base/expr/intervals.ts';
import { composeAnswer } from '../../base/notes/answer.ts';
import { answerNote, warningNote } from '../../base/notes/note.ts';
import { withCommas } from '../../base/units/format.ts';
import { levelText } from '../../charts/sentences/best-curve.ts';
import { type FinishedPoint, labelsOf, meanOf, type RankedPoint, ranked } from '../finished-points.ts';
import type { Results } from '../results.ts';
import { shownAsOf } from '../shown-units.ts';
import { isIncomplete } from '../statistics/outcomes.ts';
import { drawnTarget, hasCondition, isTimed, limitsOf, type Target, targetOf } from '../training-target.ts';
import { risenLoss } from './risen-loss.ts';
import { counted, EQUAL, longerThan, quoted, rounded } from './words.ts';

interface Training {
  readonly experiment: Experiment;
  readonly results: Results;
  readonly points: readonly FinishedPoint[];
  readonly target: Target;
}

/** `ofChart` is the sentence of the first `chart` line, which says more than the last values do. */
export function trainingAnswer(
  experiment: Experiment,
  results: Results,
  points: readonly FinishedPoint[],
  ofChart: Note | undefined,
): Answer | undefined {
  const shown = (target: Target): Target => ({ ...target, unit: shownAsOf(target.metric, experiment) ?? target.unit });
  const training = { experiment, results, points, target: shown(targetOf(experiment)) };
  const risen = risenLoss({ ...training, drawn: drawnTarget(experiment) });
  const problems = [divergence(training), risen].filter((note) => note !== undefined);
  const isWarning = problems.length > 0;
  if (hasCondition(experiment)) {
    const limits = limitsOf(training.target, points, results);
    const { text, isMissed } = arrivals(training, limits);
    const level = limits.length === 1 ? { levelOf: training.target.metric } : undefined;
    const warnings = problems.map((note): Note => ({ ...note, role: 'warning' }));
    return composeAnswer([answerNote('training/arrivals', text, level), ...warnings], {
      isWarning: isWarning || isMissed,
    });
  }
  const drawn = { ...training, target: shown(drawnTarget(experiment) ?? training.target) };
  const hasEnd = !isWarning || (experiment.charts.length === 0 && !(risen && results.grid.nPoints === 1));
  const end = ofChart ?? (hasEnd ? lastValues(drawn) : undefined);
  return composeAnswer([...problems, end], { isWarning });
}

const nRunsOf = (points: readonly FinishedPoint[]): number => points.reduce((n, { runs }) => n + runs.length, 0);
const MOST_NAMED = 2;

/** `2 of 6 runs diverged, at step 31: rate = 10 and rate = 30.` */
export function divergence({ points, results }: Pick<Training, 'points' | 'results'>): Note | undefined {
  const diverged = points.filter(({ runs }) => runs.some(({ metrics }) => metrics.diverged));
  if (diverged.length === 0) return undefined;
  const steps = diverged
    .flatMap(({ runs }) => runs.flatMap(({ metrics }) => (metrics.diverged ? [metrics.steps ?? 0] : [])))
    .sort((a, b) => a - b);
  const [first, last] = [steps[0], steps[steps.length - 1]].map(withCommas);
  const when = first === last ? `at step ${first}` : `at steps ${first} to ${last}`;
  const nRuns = nRunsOf(points);
  const head = nRuns === 1 ? `The run diverged ${when}` : `${steps.length} of ${nRuns} runs diverged, ${when}`;
  const isNamed = results.grid.nPoints > 1 && diverged.length <= MOST_NAMED;
  const names = isNamed ? `: ${labelsOf(diverged, results).map(quoted).join(' and ')}` : '';
  // The divergence of the only run is its result.
  const createNote = nRuns === 1 ? answerNote : warningNote;
  return createNote('training/diverged', `${head}${names}.`, { nDiverged: steps.length, nRuns });
}

function arrivals(training: Training, limits: readonly number[]): { readonly text: string; readonly isMissed?: true } {
  const { results, points, target } = training;
  const nArrived = results.finished.filter((run) => run && results.outcomeOf(run) === 'reached').length;
  const nRuns = results.nFinished;
  const goal = limits.length === 1 ? valueOfMetric(target, limits[0]) : 'the condition of `until`';
  const count = `${nArrived} of ${counted(nRuns, 'run')} reached ${goal}`;
  const clock = isTimed(points) ? 'wallClock' : 'steps';
  const times = rankedBy(clock, 'low', {
    ...training,
    points: points.filter(({ point }) => !results.outcomesAt(point).some(isIncomplete)),
  });
  const [first, next] = times;
  if (!first) return { text: `${count}${nArrived === 0 ? nearest(training) : ''}.`, isMissed: true };
  const time = clock === 'steps' ? counted(Math.round(first.value), 'step') : rounded(first.value, 's');
  const after = `after ${time}${first.runs.length > 1 ? ' on average' : ''}`;
  if (results.grid.nPoints === 1) return { text: `${nRuns === 1 ? `The run reached ${goal}` : `${count},`} ${after}.` };
  const [name, other] = labelsOf(next ? [first, next] : [first], results).map(quoted);
  const nTied = times.filter(({ value }) => value <= first.value * (1 + EQUAL)).length;
  if (nTied > 1) {
    const tied = tiedNames(name, other, nTied);
    if (nArrived === nRuns) return { text: `${tied} are tied: they reach ${goal} ${after}.` };
    return { text: `${count}: ${tied} are tied, ${after}.`, isMissed: true };
  }
  const unclear = next && isWithinNoise(first, next, clock) ? ', which is within the spread of the seeds' : '';
  const behind = next ? `; ${other} ${longerThan(first.value, next.value)}${unclear}` : '';
  if (nArrived === nRuns) return { text: `${name} reaches ${goal}${next ? ' first,' : ''} ${after}${behind}.` };
  return {
    text: `${count}: ${name}${next ? ' first,' : ''} ${after}${behind}${neverReached(training)}.`,
    isMissed: true,
  };
}

/** Names the points at which every run missed the target, if they are few. */
function neverReached({ points, results }: Training): string {
  const missed = points.filter(({ runs }) => runs.every((run) => results.outcomeOf(run) === 'missed'));
  if (missed.length === 0 || missed.length > MOST_NAMED) return '';
  return `; ${labelsOf(missed, results).map(quoted).join(' and ')} did not reach it`;
}

const tiedNames = (first: string, second: string, nTied: number): string =>
  nTied > 2 ? `${first}, ${second} and ${nTied - 2} more` : `${first} and ${second}`;

/** The points that have a value of the metric in tables, best first. */
function rankedBy(
  metric: string,
  goal: Target['best'],
  { points, results }: Pick<Training, 'points' | 'results'>,
): readonly RankedPoint[] {
  const meanAt = results.meansOf(results.readerOf());
  const valueAt = ({ point }: FinishedPoint): number | undefined => {
    const mean = meanAt(point, metric, undefined);
    return typeof mean === 'number' ? mean : undefined;
  };
  return ranked(points, valueAt, goal);
}

/** Whether the 95 % confidence intervals of two means overlap, as in the sentences of charts. */
function isWithinNoise(one: RankedPoint, other: RankedPoint, metric: string): boolean {
  const [a, b] = [one, other].map(({ runs }) => spreadOf(runs.map(({ metrics }) => metrics[metric] ?? 0)).ci95);
  return Math.abs(one.value - other.value) <= a + b;
}

/** `a loss of 0.5`, `an accuracy of 0.9`. */
const valueOfMetric = ({ metric, unit }: Target, value: number): string => levelText(metric, rounded(value, unit));

function nearest({ points, target, results }: Training): string {
  const [best] = target.limit ? rankedBy(target.metric, target.best, { points, results }) : [];
  if (!best) return '';
  const value = rounded(best.value, target.unit);
  const ofMean = best.runs.some((run) => run.isMetOnlyByMean) ? ', for a mean that no worker has' : '';
  const after = `after ${counted(Math.round(meanOf(best, 'steps') ?? 0), 'step')}${ofMean}`;
  if (results.grid.nPoints === 1) return `; it is ${value} ${after}`;
  return `; the nearest has ${value} ${after}, with ${quoted(labelsOf([best], results)[0])}`;
}

function lastValues({ points, target, results }: Training): Note | undefined {
  const { metric, unit, best: goal } = target;
  const all = rankedBy(metric, goal, { points, results });
  const [best, next] = all;
  if (!best) return undefined;
  const value = rounded(best.value, unit);
  const note = (text: string, data?: Note['data']): Note =>
    answerNote('training/last-values', text, { metric, value: best.value, ...data });
  if (results.grid.nPoints === 1) {
    const steps = counted(Math.round(meanOf(best, 'steps') ?? 0), 'step');
    const differ = best.runs.some(({ metrics }) => metrics.steps !== best.runs[0].metrics.steps);
    return note(
      `The ${metric} is ${value} after ${steps}${differ ? ' on average' : ''}${best.runs.length > 1 ? `, as the mean of ${best.runs.length} seeds` : ''}.`,
    );
  }
  const [name, other] = labelsOf(next ? [best, next] : [best], results).map(quoted);
  if (!next) return note(`${name} ends with ${valueOfMetric(target, best.value)}.`, { levelOf: metric });
  const last = rounded(all[all.length - 1].value, unit);
  if (last === value) return note(`All points end with ${valueOfMetric(target, best.value)}.`, { levelOf: metric });
  if (!goal) return note(`The ${metric} ends between ${value} and ${last}.`);
  if (rounded(next.value, unit) === value) {
    const nTied = all.filter((point) => rounded(point.value, unit) === value).length;
    return note(`${tiedNames(name, other, nTied)} end with the ${goal}est ${metric}, ${value}.`);
  }
  const unclear = isWithinNoise(best, next, metric) ? ', which is within the spread of the seeds' : '';
  return note(
    `${name} ends with the ${goal}est ${metric}, ${value}; ${other} has ${rounded(next.value, unit)}${unclear}.`,
  );
}
