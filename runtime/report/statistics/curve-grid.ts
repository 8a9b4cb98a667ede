/** Chooses the positions on an axis at which the seeds of a point are compared. */
import { exceeds } from '../../api/progress.ts';
import { indexAt, type PlacedCurve, STORED_PRECISION } from './curves.ts';

export interface CurveGrid {
  /** The curves to read. Positions that differ only by the rounding of stored samples are made equal. */
  readonly curves: readonly PlacedCurve[];
  /** Ascending. */
  readonly positions: readonly number[];
  /** The step of each position, if the seeds agree on it. */
  readonly steps?: readonly number[];
  /** From here on, some seeds have reached their target and keep their last value. */
  readonly extendedFrom?: number;
  /** Where the longest seed ends, if the grid ends much earlier. */
  readonly hiddenUntil?: number;
}

/** A grid hides much if it ends before this fraction of the longest seed. */
const SHOWN_SHARE = 0.8;

const endOf = ({ positions }: PlacedCurve): number => positions[positions.length - 1];

/** It ends with the first seed that is not extended, or else with the longest. */
export function curveGrid(seeds: readonly PlacedCurve[]): CurveGrid {
  const aligned = alignedCurves(seeds);
  const curves = aligned ?? seeds;
  const longest = Math.max(...curves.map(endOf));
  const end = Math.min(longest, ...curves.filter(({ isExtended }) => !isExtended).map(endOf));
  const arrival = Math.min(...curves.filter(({ isExtended }) => isExtended).map(endOf));
  const marks = {
    ...(arrival < end && { extendedFrom: arrival }),
    ...(end < SHOWN_SHARE * longest && { hiddenUntil: longest }),
  };
  return {
    curves,
    ...marks,
    ...(aligned ? sharedSamples(aligned, end) : { positions: mergedPositions(curves, arrival, end) }),
  };
}

/** `undefined` unless the same step has the same position in all seeds. */
function alignedCurves(seeds: readonly PlacedCurve[]): readonly PlacedCurve[] | undefined {
  if (seeds.length === 1 || seeds.every(({ steps, positions }) => steps === positions)) return seeds;
  const positionOf = new Map<number, number>();
  let sharesStep = false;
  for (const { steps, positions } of seeds) {
    for (const [k, step] of steps.entries()) {
      const known = positionOf.get(step);
      if (known === undefined) positionOf.set(step, positions[k]);
      else if (Math.abs(known - positions[k]) > STORED_PRECISION * Math.abs(known)) return undefined;
      else sharesStep ||= step > 0;
    }
  }
  if (!sharesStep) return undefined;
  return seeds.map((seed) => ({ ...seed, positions: seed.steps.map((step) => Number(positionOf.get(step))) }));
}

/** The samples that all seeds have stored, apart from those that have already ended. Nothing is interpolated there. */
function sharedSamples(curves: readonly PlacedCurve[], end: number): Pick<CurveGrid, 'positions' | 'steps'> {
  const longest = curves.reduce((a, b) => (Number(b.steps.at(-1)) > Number(a.steps.at(-1)) ? b : a));
  const stepOf = new Map<number, number>();
  for (const [k, position] of longest.positions.entries()) {
    const isStored = ({ positions }: PlacedCurve): boolean => {
      const at = indexAt(positions, position);
      return at === positions.length - 1 || positions[at] === position;
    };
    if (!exceeds(position, end) && curves.every(isStored)) stepOf.set(position, longest.steps[k]);
  }
  return { positions: [...stepOf.keys()], steps: [...stepOf.values()] };
}

/** As many of the positions of all seeds as a seed has on average, with both ends and the first arrival. */
function mergedPositions(curves: readonly PlacedCurve[], arrival: number, end: number): readonly number[] {
  const all = Float64Array.from(
    curves.flatMap(({ positions }) => positions.filter((position) => position <= end)),
  ).sort();
  const chosen = [...all.filter((_, i) => i % curves.length === 0), Math.min(arrival, end), end];
  return [...new Set(chosen)].sort((a, b) => a - b);
}
