/** Adds to the report of a training what its criterion does not show: a loss that is not finite, free work, and a game's weights. */
import type { Note } from '../../api/note.ts';
import type { ExperimentReport } from '../../api/report.ts';
import { composeAnswer, sentencesOf } from '../../base/notes/answer.ts';
import { descriptionNote } from '../../base/notes/note.ts';
import { andList } from '../../base/text/and-list.ts';
import { namesOfPoints } from '../looks/point-names.ts';
import { type FinishedPoint, finishedPoints } from '../results/finished-points.ts';
import type { Results } from '../results/results.ts';
import { contestsOf } from './contests.ts';
import { withFreeWork } from './free-work.ts';
import { nonFiniteLoss } from './non-finite-answer.ts';
import { quoted, rounded } from './words.ts';

/** For a search, `results` have all trials. */
export function withFinalState(report: ExperimentReport, results: Results): ExperimentReport {
  const points = finishedPoints(results);
  const notFinite = nonFiniteLoss(points, results);
  const weights = finalWeights(report, points, results);
  if (!notFinite && !weights) return withFreeWork(report, points);
  const { done, total } = report.progress;
  const answer = composeAnswer([notFinite, ...sentencesOf(report.answer), weights], {
    isWarning: notFinite !== undefined || report.answer?.isWarning,
    isPartial: report.answer ? report.answer.isPartial : done < total,
  });
  // The answer keeps its place among the fields.
  const head = { experiment: report.experiment, title: report.title, answer };
  return withFreeWork({ ...head, ...report, answer }, points);
}

/** The weights of one seed, because the mean of runs that leave in opposite directions could be the equilibrium. */
function finalWeights(report: ExperimentReport, points: readonly FinishedPoint[], results: Results): Note | undefined {
  if (!points.some(({ runs }) => runs.some((run) => run.finalWeights))) return undefined;
  const leader = contestsOf(report, points).at(0)?.leader;
  const run = leader?.runs.find((one) => one.finalWeights);
  if (!leader || !run?.finalWeights) return undefined;
  const values = Object.entries(run.finalWeights).map(([name, value]) => `${quoted(name)} = ${rounded(value)}`);
  const conditions = [
    ...(results.grid.nPoints > 1 ? [quoted(namesOfPoints([leader], results)[0])] : []),
    ...(leader.runs.length > 1 ? [`seed ${results.seed + run.repeat}`] : []),
  ];
  const head = conditions.length > 0 ? `With ${andList(conditions)}, the` : 'The';
  return descriptionNote('training/final-weights', `${head} game ends at ${andList(values)}.`, run.finalWeights);
}
