/** The sentence of a training's answer that names its busiest link, or warns that a link was overloaded. */
import type { Answer } from '../../api/report.ts';
import type { SummaryRecord } from '../../api/run.ts';
import { formatNumber } from '../../base/units/format.ts';
import type { FinishedPoint } from '../finished-points.ts';
import type { Results } from '../results.ts';
import { withPoint } from './fabric-answer.ts';

const severityOf = ({ busiestLink }: SummaryRecord): number => (busiestLink?.isOverloaded ? Infinity : (busiestLink?.utilization ?? 0));

/** Of all runs, it takes the one with the highest utilization. */
export function withBusiestLink(answer: Answer | undefined, results: Results, points: readonly FinishedPoint[]): Answer | undefined {
  const { point, run } = points
    .flatMap((one) => one.runs.map((record) => ({ point: one, run: record })))
    .reduce((a, b) => (severityOf(b.run) > severityOf(a.run) ? b : a));
  if (!run.busiestLink) return answer;
  const { name, utilization, isOverloaded } = run.busiestLink;
  const seed = point.runs.length > 1 ? ` at seed ${results.seed + run.repeat}` : '';
  const where = `${withPoint(point, results, points)}${seed}`;
  const sentences = isOverloaded
    ? [`Warning: the times${where} are impossible, because ${name} has carried more than its bandwidth allows.`, answer?.text]
    : [answer?.text, `The busiest link is ${name}, busy for ${formatNumber(100 * utilization, 3)} % of the time${where}.`];
  return { ...answer, text: sentences.filter((sentence) => sentence !== undefined).join(' ') };
}
