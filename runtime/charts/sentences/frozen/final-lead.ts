/** Says how far a series that wins at every x is ahead at the largest x. */

import type { ChartSeries, SeriesChartModel } from '../../../api/report.ts';
import type { Direction } from '../../../api/run.ts';
import { andList } from '../../../base/text/and-list.ts';
import { formatQuantity, shownUnit } from '../../../base/units/format.ts';
import { groupLabel } from '../../drawing/drawn-axes.ts';
import { quoted } from '../words.ts';
import { leaders, type Named, ranked } from './ranking.ts';

/** Sentences with more rivals are hard to read. */
const MAX_RIVALS = 3;

/** `at 64 MiB, by a factor of 1.65 over ring2d and 3.71 over ring`. Plain numbers are given as they are. */
export function finalLead(
  { x, y }: SeriesChartModel,
  series: readonly ChartSeries[],
  better: Direction,
): string | undefined {
  const places = [...new Set(series.flatMap(({ points }) => points.map((point) => point.x)))];
  if (places.length < 2 || !places.every((place) => typeof place === 'number')) return undefined;
  const pointsAt = (place: number): readonly Named[] =>
    series.flatMap(({ name, points }) => points.filter((point) => point.x === place).map((point) => ({ name, point })));
  const end = places.reduce((a, b) => Math.max(a, b));
  const [best, ...others] = ranked(pointsAt(end), better);
  const winsAt = (place: number): boolean => {
    const [first, tied] = leaders(pointsAt(place), better);
    return pointsAt(place).length > 1 && !tied && first?.name === best.name;
  };
  const rivals = others.slice(0, MAX_RIVALS);
  const values = [best, ...rivals].map(({ point }) => point.y);
  if (!values.every(Number.isFinite) || !places.every(winsAt)) return undefined;
  const where = `at ${x.unit === '' ? `${x.label} = ` : ''}${groupLabel(end, shownUnit(x))}`;
  // The ratio of two plain numbers, such as losses or cosines, can be meaningless.
  if (y.unit === '' || values.some((value) => value <= 0)) {
    const shown = ({ point }: Named): string => formatQuantity(point.y, shownUnit(y), 3);
    return `${where}, ${shown(best)} against ${andList(rivals.map((one) => `${shown(one)} for ${quoted(one.name)}`))}`;
  }
  const factors = rivals.map(({ name, point }) => {
    const factor = better === 'lower' ? point.y / best.point.y : best.point.y / point.y;
    return `${formatQuantity(factor, '', 3)} over ${quoted(name)}`;
  });
  return `${where}, by a factor of ${andList(factors)}`;
}
