/** Compares the curves of trainings: which reaches a level first, or ends best. All numbers come from their runs. */

import type { Note } from '../../../api/note.ts';
import type {
  Arrival,
  ChartModelAxis,
  ChartPoint,
  ChartSeries,
  SeedMean,
  SeriesChartModel,
} from '../../../api/report.ts';
import type { Direction } from '../../../api/run.ts';
import { answerNote } from '../../../base/notes/note.ts';
import { roundedUp } from '../../../base/numbers/rounded-up.ts';
import { bestUnit, formatQuantity, shownUnit } from '../../../base/units/format.ts';
import { formatPosition } from '../../../base/units/format-progress.ts';
import { SUPERLATIVES } from '../../drawing/metric-direction.ts';
import { levelText, quoted } from '../words.ts';
import { areEqual, leaders, ranked, tieWords } from './ranking.ts';

/** A mean as a point that can be ranked. */
export const pointOfMean = ({ mean, ci95 = 0 }: SeedMean, x: ChartPoint['x'] = 0): ChartPoint => ({
  x,
  y: mean,
  low: mean - ci95,
  high: mean + ci95,
});

/**
 * `localSgd reaches a loss of 0.4 first, after 31 s; sgd after 87 s`. Where steps were not stored, it gives bounds and no
 * order. If the first only touches the level, the last values are compared instead.
 */
export function compareCurves(
  { x, y }: SeriesChartModel,
  series: readonly ChartSeries[],
  better: Direction,
): Note | undefined {
  const arrived = series
    .flatMap(({ name, arrival }) => (arrival ? { name, ...arrival } : []))
    .sort((a, b) => a.mean - b.mean);
  const [first, next] = arrived;
  // Curves from several results can have different levels.
  if (!next || arrived.length < series.length || arrived.some(({ level }) => level !== first.level))
    return bestAtEnd(y, series, better);
  // All of them begin there.
  if (first.mean === 0 || areEqual(first.mean, next.mean))
    return first.isBound ? bestAtEnd(y, series, better) : undefined;
  if (first.staysFrom >= next.mean) return bestAtEnd(y, series, better);
  const reaches = `${quoted(first.name)} reaches ${levelText(y.label, formatQuantity(first.level, shownUnit(y)))}`;
  const [when, later] = [first, next].map((arrival) => arrivalText(arrival, x));
  const average = first.ci95 || next.ci95 ? ' on average' : '';
  const isUnclear = average !== '' && next.mean - first.mean <= (first.ci95 ?? 0) + (next.ci95 ?? 0);
  const order = isUnclear || arrived.some(({ isBound }) => isBound) ? '' : ' first,';
  return answerNote(
    'chart/arrival',
    `${reaches}${order} ${when}${average}; ${quoted(next.name)} ${later}${isUnclear ? ', which is within the spread of the seeds' : ''}.`,
    { levelOf: y.label },
  );
}

function arrivalText({ mean, isBound }: Arrival, x: ChartModelAxis): string {
  if (!isBound) return `after ${formatPosition(mean, x)}`;
  const factor = bestUnit(mean, shownUnit(x))?.factor ?? 1;
  const isCount = x.unit === '' && mean >= 100;
  return `within ${formatPosition(isCount ? Math.ceil(mean) : factor * roundedUp(mean / factor), x)}`;
}

/** `sgd ends with the lowest loss, 0.008; adam has 0.02`. */
function bestAtEnd(y: ChartModelAxis, series: readonly ChartSeries[], better: Direction): Note | undefined {
  const ends = series.flatMap(({ name, last }) => (last ? { name, point: pointOfMean(last) } : []));
  if (ends.length < Math.max(2, series.length)) return undefined;
  const [best, tied] = leaders(ends, better);
  const next = tied ?? ranked(ends, better)[1];
  const [value, other] = [best, next].map(({ point }) => formatQuantity(point.y, shownUnit(y), 3));
  if (tied)
    return answerNote(
      'chart/tie',
      `${quoted(best.name)} and ${quoted(next.name)} ${tieWords(best.point, next.point)} in their last ${y.label}: ${value} and ${other}.`,
    );
  return answerNote(
    'chart/last-values',
    `${quoted(best.name)} ends with the ${SUPERLATIVES[better]} ${y.label}, ${value}; ${quoted(next.name)} has ${other}.`,
  );
}
