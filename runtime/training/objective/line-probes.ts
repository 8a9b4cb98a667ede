/** Samples an objective along lines, to find counterexamples to convexity or to a smoothness constant. */
import { addScaled, norm, type Objective, randomDirection } from './objective.ts';

export interface Probe {
  readonly x: Float64Array;
  readonly loss: number;
  readonly gradient: Float64Array;
}

const DISTANCES = Array.from({ length: 15 }, (_, k) => 2 ** (k - 7));
const OFFSETS = [...DISTANCES.map((distance) => -distance).reverse(), 0, ...DISTANCES];
const N_RANDOM = 3;
const N_AXES = 6;

export function probeAt(objective: Objective, x: Float64Array): Probe {
  const gradient = new Float64Array(x.length);
  return { x, loss: objective(x, gradient), gradient };
}

export const isFiniteProbe = ({ loss, gradient }: Probe): boolean => Number.isFinite(loss + norm(gradient));

/** Some random directions and some coordinate axes. */
export function probeDirections(dimension: number): Float64Array[] {
  const nAxes = Math.min(dimension, N_AXES);
  const axis = (k: number): Float64Array =>
    new Float64Array(dimension).with(Math.round((k * (dimension - 1)) / Math.max(1, nAxes - 1)), 1);
  return [
    ...Array.from({ length: N_RANDOM }, (_, k) => randomDirection(dimension, k)),
    ...Array.from({ length: nAxes }, (_, k) => axis(k)),
  ];
}

/** Whether a condition holds for all neighboring points on lines through `center`. Points that overflow are skipped. */
export function holdsOnLines(
  objective: Objective,
  center: Float64Array,
  directions: readonly Float64Array[],
  holds: (from: Probe, to: Probe) => boolean,
): boolean {
  for (const direction of directions) {
    let previous: Probe | undefined;
    for (const offset of OFFSETS) {
      const probe = probeAt(objective, addScaled(center.slice(), offset, direction));
      if (!isFiniteProbe(probe)) continue;
      if (previous && !holds(previous, probe)) return false;
      previous = probe;
    }
  }
  return true;
}

export const difference = (a: Float64Array, b: Float64Array): Float64Array => addScaled(a.slice(), -1, b);
