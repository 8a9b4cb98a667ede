/** Ranks the drawn series at each value of the x axis. */
import type { Note } from '../../../api/note.ts';
import type { ChartModelAxis, ChartSeries } from '../../../api/report.ts';
import type { Direction } from '../../../api/run.ts';
import { groupBy } from '../../../base/group-by.ts';
import { leaders } from './ranking.ts';
import { describeWins } from './wins.ts';

export function bestSeries(
  series: readonly ChartSeries[],
  x: ChartModelAxis,
  better: Direction,
  words: string,
  plural?: string,
): Note | undefined {
  const named = series.flatMap(({ name, points }) => points.map((point) => ({ name, point })));
  const contests = [...groupBy(named, ({ point }) => point.x)].map(([place, points]) => ({
    x: place,
    leaders: leaders(points, better).map(({ name }) => name),
    hasRivals: points.some(({ name }) => name !== points[0].name),
  }));
  const names = series.map(({ name }) => name);
  return describeWins(contests, names, x, words, plural);
}
