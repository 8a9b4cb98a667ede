/** The sentences of a training's answer on where its time goes: the shares of a step, and a busy or overloaded link. */

import type { Note } from '../../api/note.ts';
import type { Answer, ExperimentReport } from '../../api/report.ts';
import type { RunRecord, SummaryRecord } from '../../api/run.ts';
import { composeAnswer, sentencesOf, withSentences } from '../../base/notes/answer.ts';
import { descriptionNote, warningNote } from '../../base/notes/note.ts';
import { busyLinkText, sharesOf, sharesText, timeFactors, totalTime } from '../explanation/training/time-factors.ts';
import { BUSY } from '../explanation/words.ts';
import { namesOfPoints } from '../looks/point-names.ts';
import type { FinishedPoint } from '../results/finished-points.ts';
import type { Results } from '../results/results.ts';
import { withPoint } from './fabric-answer.ts';

const severityOf = ({ busiestLink }: SummaryRecord): number =>
  busiestLink?.isOverloaded ? Infinity : (busiestLink?.utilization ?? 0);

const nameOf = (point: FinishedPoint, results: Results): Note['data'] =>
  results.grid.nPoints > 1 ? { point: namesOfPoints([point], results)[0] } : {};

export function withTimeShares(
  answer: Answer | undefined,
  results: Results,
  points: readonly FinishedPoint[],
): Answer | undefined {
  const shares = sharesNote(results, points);
  return withBusiestLink(shares ? withSentences(answer, [shares]) : answer, results, points);
}

/** Of the slowest point, unless its steps consist of one activity. */
function sharesNote(results: Results, points: readonly FinishedPoint[]): Note | undefined {
  const timed = points.flatMap((point) => {
    const factors = timeFactors(point.runs.map(({ metrics }) => metrics));
    return factors ? [{ point, factors }] : [];
  });
  if (timed.length === 0) return undefined;
  const { point, factors } = timed.reduce((a, b) => (totalTime(b.factors) > totalTime(a.factors) ? b : a));
  const shares = sharesOf(factors);
  if (shares.length === 1 && (shares[0][0] === 'computing' || factors.computing === 0)) return undefined;
  const where = withPoint(point, results, points);
  return descriptionNote('time/shares', sharesText(factors, where), {
    ...Object.fromEntries(shares),
    ...nameOf(point, results),
  });
}

/** Of all runs, it takes the one with the highest utilization. */
function withBusiestLink(
  answer: Answer | undefined,
  results: Results,
  points: readonly FinishedPoint[],
): Answer | undefined {
  if (!points.some(({ runs }) => runs.some(({ busiestLink }) => busiestLink))) return answer;
  const { point, run } = points
    .flatMap((one) => one.runs.map((record) => ({ point: one, run: record })))
    .reduce((a, b) => (severityOf(b.run) > severityOf(a.run) ? b : a));
  if (!run.busiestLink) return answer;
  const { name, utilization, isOverloaded, equallyBusy } = run.busiestLink;
  const seed = point.runs.length > 1 ? ` at seed ${results.seed + run.repeat}` : '';
  const where = `${withPoint(point, results, points)}${seed}`;
  if (isOverloaded) return withWarning(answer, name, where);
  if (utilization < BUSY) return answer;
  const sentence = busyLinkText(run.busiestLink, where);
  return withSentences(answer, [
    descriptionNote('link/busiest', sentence, {
      link: name,
      utilization,
      ...(equallyBusy && { nLinks: equallyBusy.nLinks }),
      ...nameOf(point, results),
    }),
  ]);
}

/** For a search, whose answer is about its best trial and not about links. */
export function withOverloadWarning(report: ExperimentReport, records: readonly RunRecord[]): ExperimentReport {
  const link = records
    .map((one) => (one.type === 'summary' ? one.busiestLink : undefined))
    .find((one) => one?.isOverloaded);
  return link ? { ...report, answer: withWarning(report.answer, link.name, ' of some trials') } : report;
}

function withWarning(answer: Answer | undefined, link: string, where: string): Answer | undefined {
  const warning = `Warning: the times${where} are impossible, because ${link} has carried more than its bandwidth allows.`;
  return composeAnswer([warningNote('link/overloaded', warning, { link }), ...sentencesOf(answer)], answer);
}
