/**
 * Finds where a rising or falling sweep begins to change, and where it levels off.
 *
 * A flat end stays within 10 %, has at most a quarter of the change, and is three times flatter than the rest. An onset
 * begins beyond the noise.
 */
import { extent } from '../../../base/numbers/extent.ts';
import type { Standings } from '../compare.ts';
import {
  areNear,
  changeOver,
  countNear,
  differClearly,
  endOf,
  leadBetween,
  MINOR_SHARE,
  mapSteps,
  type Sweep,
  type SweepPoint,
} from './sweep.ts';
import type { Shape } from './trend.ts';

/** A flat end is at least this many times less steep than the rest. */
const FLATNESS = 3;

/** Smaller relative differences hardly show in three digits. */
export const CONSTANT = 0.001;

/** Beside constant values, a larger relative step is not flat. */
const MIN_JUMP = 0.05;

export function isConstant(sweep: Sweep): boolean {
  const [low, high] = extent(sweep.map(({ value }) => value));
  return areNear(low, high, CONSTANT);
}

export function flatEnds(sweep: Sweep, standings: Standings): Shape | undefined {
  const head = nearStart(sweep);
  const tail = nearStart(sweep.toReversed());
  const middle = sweep.slice(head.length - 1, sweep.length - tail.length + 1);
  if (middle.length < 2 || !differClearly(middle[0], endOf(middle), standings)) return undefined;
  const distance = createDistance(sweep);
  const slope = (a: SweepPoint, b: SweepPoint): number => Math.abs(b.value - a.value) / distance(a, b);
  const logSlope = (a: SweepPoint, b: SweepPoint): number => Math.abs(Math.log(b.value / a.value)) / distance(a, b);
  const [, steepest] = extent(mapSteps(middle, slope));

  // Logarithmic growth flattens only in relative terms, and 1/x only in absolute terms. Neither has a plateau.
  function isFlat(end: Sweep): boolean {
    if (end.length < 2) return false;
    const { interval = 0 } = leadBetween(end[0], endOf(end), standings);
    if (interval > MINOR_SHARE * Math.abs(changeOver(sweep))) return false;
    if (FLATNESS * slope(end[0], endOf(end)) > steepest) return false;
    if (sweep.some(({ value }) => value <= 0)) return true;
    return FLATNESS * logSlope(end[0], endOf(end)) <= logSlope(middle[0], endOf(middle));
  }

  const flatUpTo = isFlat(head) ? lastWithinNoise(sweep[0], middle, standings) : undefined;
  if (isFlat(tail)) return { shape: 'plateau', flatUpTo, flatFrom: endOf(tail) };
  return flatUpTo && { shape: 'onset', flatUpTo };
}

/** Noise that the seeds cannot tell from the start stays below this fraction of the larger value. */
const MAX_NOISE = 0.5;

/** `middle` begins at the last near point. A change has not begun while the seeds cannot tell it from the start. */
function lastWithinNoise(start: SweepPoint, middle: Sweep, standings: Standings): SweepPoint {
  const hasChanged = (point: SweepPoint): boolean =>
    point === endOf(middle) || differClearly(start, point, standings) || !areNear(start.value, point.value, MAX_NOISE);
  return middle[middle.slice(1).findIndex(hasChanged)];
}

/** If only the last of the near points differs from the others, the change has begun there. */
function nearStart(sweep: Sweep): Sweep {
  const near = sweep.slice(0, countNear(sweep, changeOver(sweep)));
  const shorter = near.slice(0, -1);
  const hasJump = !areNear(near[0].value, endOf(near).value, MIN_JUMP);
  return shorter.length > 1 && isConstant(shorter) && hasJump ? shorter : near;
}

/** On a logarithmic scale, which is shifted if the axis has 0 or negative numbers. */
function createDistance([first, second]: Sweep): (a: SweepPoint, b: SweepPoint) => number {
  const shift = first.x > 0 ? 0 : second.x - 2 * first.x;
  return (a, b) => Math.abs(Math.log((b.x + shift) / (a.x + shift)));
}
