/** The sentence about the shape of a result along a numeric axis. It names only points that were run. */
import { extent } from '../../../base/numbers/extent.ts';
import { ROUNDING_TOLERANCE } from '../../../base/numbers/rounding.ts';
import { andList } from '../../../base/text/and-list.ts';
import { shownUnit } from '../../../base/units/format.ts';
import { quoted, relativeGap, rounded } from '../../answers/words.ts';
import { leadersOf, winnerOf } from '../ranking.ts';
import { isConstant } from '../trends/flat-ends.ts';
import {
  changeOver,
  countNear,
  differClearly,
  endOf,
  hasKnownRatios,
  isBetter,
  type Sweep,
  type SweepPoint,
} from '../trends/sweep.ts';
import { isMonotonic, sidesOf, type Trend } from '../trends/trend.ts';
import { shortfallClauses } from './one-ranking.ts';
import { atMost, criterionText, MAX_ALL_NAMED, nameOf, namesOf, valueTexts } from './phrases.ts';

export function trendText(trend: Trend): string {
  const { standings, axis, extremum } = trend;
  const [ranking] = standings.rankings;
  const shape = extremum ? turnText(extremum, trend) : `${changeText(trend)}${endText(trend)}${bestClause(trend)}`;
  // In a time over a time, the values alone do not tell the axis from the result.
  const hasSameUnit = axis.unit !== '' && axis.unit === standings.criterion.quantity.unit;
  const subject = hasSameUnit ? `Over ${quoted(axis.name)}, the` : 'The';
  return `${subject} ${criterionText(standings.criterion, ranking.level)} ${shape}${shortfallClauses(ranking, standings)}.`;
}

export const directionWord = ({ sweep }: Trend): string => (changeOver(sweep) > 0 ? 'rises' : 'falls');

function valuesOf(points: Sweep, { standings: { criterion } }: Trend): readonly string[] {
  // The subject of the sentence already says what is counted.
  return valueTexts(points, { ...criterion, form: 'value' }).map((text, i) => `${atMost([points[i]])}${text}`);
}

/** `75 s at 1 Gbps` */
const placedValues = (points: Sweep, trend: Trend): readonly string[] =>
  valuesOf(points, trend).map((value, i) => `${value} at ${nameOf(points[i], trend.standings)}`);

/** `within 8 %`, rounded up. */
function withinText(points: Sweep, reference: SweepPoint): string {
  const [, gap] = extent(points.map(({ value }) => Math.abs(value / reference.value - 1) || 0));
  return `within ${Math.max(1, Math.ceil(100 * (gap - ROUNDING_TOLERANCE)))} %`;
}

function turnText(extremum: SweepPoint, trend: Trend): string {
  const { shape, sweep, standings } = trend;
  const namesAll = sweep.length <= MAX_ALL_NAMED;
  const others = namesAll ? sweep.filter((point) => point !== extremum) : [sweep[0], endOf(sweep)];
  const [value] = valuesOf([extremum, ...others], trend);
  const rest = placedValues([extremum, ...others], trend).slice(1);
  const word = extremum.value < sweep[0].value ? 'lowest' : 'highest';
  const verb = shape === 'optimum' ? 'has its optimum' : `is ${word}`;
  const head = `${verb} at ${nameOf(extremum, standings)}: ${value}, against ${andList(rest)}`;
  const unclear = isBetter(extremum, sweep[0], standings) ? unclearClause(trend) : '';
  if (unclear || namesAll || !hasKnownRatios(sweep)) return head + unclear;
  const sides = sidesOf(sweep, extremum);
  const depth = Math.max(...sides.map((side) => Math.abs(changeOver(side))));
  const near = sides.map((side) => side.slice(0, countNear(side, depth)));
  if (near.every(({ length }) => length === 1)) return head;
  const [from, to] = near.map((side) => nameOf(endOf(side), standings));
  return `${head}; ${from} to ${to} are ${withinText(near.flat(), extremum)}`;
}

/** From the first point to the last one, or to the start of the plateau. */
function changeText(trend: Trend): string {
  const { shape, sweep, standings, flatUpTo, flatFrom } = trend;
  const end = flatFrom && !saturates(flatFrom, trend) ? flatFrom : endOf(sweep);
  const verb = directionWord(trend);
  if (!flatUpTo) {
    const namesAll = sweep.length <= MAX_ALL_NAMED && shape === 'plain' && !trend.axis.isCoupled && isMonotonic(sweep);
    const [from, ...to] = placedValues(namesAll ? sweep : [sweep[0], end], trend);
    return `${verb}${shape === 'linear' ? ' linearly' : ''} from ${from} to ${andList(to)}`;
  }
  const head = sweep.slice(0, sweep.indexOf(flatUpTo) + 1);
  const named = [...new Set([sweep[0], sweep[head.length], end])];
  const level = `${isConstant(head) ? 'is' : `stays ${withinText(head, sweep[0])} of`} ${valuesOf(named, trend)[0]}`;
  // "Up to" would include lower points that have no result.
  const hasAll = sweep.length === standings.field.groups[0].length;
  const start = hasAll ? 'up' : `from ${nameOf(sweep[0], standings)}`;
  return `${level} ${start} to ${nameOf(flatUpTo, standings)}, then ${verb} to ${andList(placedValues(named, trend).slice(1))}`;
}

/** Whether the last point clearly continues the change beyond the start of the plateau, and no other goes clearly further. */
function continues(flatFrom: SweepPoint, { sweep, standings }: Trend): boolean {
  const last = endOf(sweep);
  const isBeyond = (a: SweepPoint, b: SweepPoint): boolean =>
    (a.value - b.value) / changeOver(sweep) > 0 && differClearly(a, b, standings);
  return isBeyond(last, flatFrom) && !sweep.some((point) => isBeyond(point, last));
}

/** A bandwidth is described by its peak, and by where most of the peak is reached. */
const saturates = (flatFrom: SweepPoint, trend: Trend): boolean =>
  trend.standings.criterion.quantity.unit === 'B/s' && changeOver(trend.sweep) > 0 && continues(flatFrom, trend);

function endText(trend: Trend): string {
  const { shape, sweep, axis, standings, flatFrom, exponent, proportionalFrom, proportionalUpTo } = trend;
  if (flatFrom) return plateauText(flatFrom, trend);
  if (exponent) {
    const power = Math.abs(exponent) < 1 ? `sqrt(${axis.name})` : `${axis.name}${Math.abs(exponent) > 1 ? '^2' : ''}`;
    const start = proportionalFrom ? ` from ${nameOf(proportionalFrom, standings)} on` : '';
    const end = proportionalUpTo ? ` up to ${nameOf(proportionalUpTo, standings)}` : '';
    return `, about in proportion to ${quoted(exponent < 0 ? `1/${power}` : power)}${start}${end}`;
  }
  if (shape !== 'logarithmic') return '';
  const rate = Math.abs(changeOver(sweep)) / Math.log2(endOf(sweep).x / sweep[0].x);
  return `, by about ${rounded(rate, shownUnit(standings.criterion.quantity))} per doubling`;
}

function plateauText(flatFrom: SweepPoint, trend: Trend): string {
  const { sweep, standings } = trend;
  const last = endOf(sweep);
  const [, tail] = sidesOf(sweep, flatFrom);
  if (saturates(flatFrom, trend))
    return `, and reaches ${Math.round((100 * flatFrom.value) / last.value)} % of that at ${nameOf(flatFrom, standings)}`;
  if (isConstant(tail) || !continues(flatFrom, trend))
    return `, and stays ${isConstant(tail) ? 'there' : withinText(tail, flatFrom)} up to ${nameOf(last, standings)}`;
  const worsens = last.value > flatFrom.value ? 'adds' : 'loses';
  const verb = isBetter(last, flatFrom, standings) ? 'gains' : worsens;
  return `; ${nameOf(last, standings)} ${verb} another ${relativeGap(flatFrom.value, last.value)}`;
}

/** Names the best setting, or the points that may be best, unless a flat end has all of them. */
function bestClause(trend: Trend): string {
  const { sweep, standings, flatUpTo, flatFrom, isBestAtEnd } = trend;
  const winner = standings.field.candidates.length > 0 && winnerOf(standings.rankings[0]);
  if (winner) return `; ${nameOf(winner, standings)} is best${isBestAtEnd ? ', at the end of its range' : ''}`;
  const flat = sweep.filter(({ x }) => (flatUpTo && x <= flatUpTo.x) || (flatFrom && x >= flatFrom.x));
  const flatPoints = new Set(flat.map(({ point }) => point));
  return leadersOf(standings.rankings[0]).every(({ point }) => flatPoints.has(point)) ? '' : unclearClause(trend);
}

function unclearClause({ standings }: Trend): string {
  const [ranking] = standings.rankings;
  if (!ranking.isUnclear) return '';
  const [best, ...others] = leadersOf(ranking);
  return `; ${nameOf(best, standings)} does not differ clearly from ${namesOf(others, standings)}`;
}
