/**
 * An unnormalized density of the plane as a field for charts. Its window is searched without the particles, so that a
 * chart can show a mode that they have missed.
 */
import type { FieldOracle } from '../../../api/oracles.ts';

type Range = readonly [from: number, to: number];

interface Region {
  readonly ranges: readonly Range[];
  /** The lowest potential on the grid. */
  readonly lowest: number;
}

const N_CELLS = 24;
const MAX_ROUNDS = 12;
/** The window contains the points within this many nats of the highest density. */
const DEPTH = 5;
/** Half the side of the first window, in standard deviations of the start. */
const REACH = 8;

/** The search runs when the field is first read. */
export function locatedField(
  potential: (x: Float64Array) => number,
  center: Float64Array,
  spread: number,
): FieldOracle {
  const potentialAt = (x: number, y: number): number => potential(Float64Array.of(x, y));
  const reach = REACH * Math.max(1, spread);
  const first = Array.from(center, (at): Range => [at - reach, at + reach]);
  let found: Region | undefined;
  function region(): Region {
    found ??= locate(potentialAt, first);
    return found;
  }
  return {
    label: 'relative density',
    get x() {
      return region().ranges[0];
    },
    get y() {
      return region().ranges[1];
    },
    value: (x, y) => Math.exp(region().lowest - potentialAt(x, y)),
  };
}

/** Grows the window where the mass touches its border, and shrinks it elsewhere. An improper density keeps the first one. */
function locate(potentialAt: (x: number, y: number) => number, first: readonly Range[]): Region {
  const nodes = Array.from({ length: (N_CELLS + 1) ** 2 }, (_, i) => [
    i % (N_CELLS + 1),
    Math.floor(i / (N_CELLS + 1)),
  ]);
  let ranges = first;
  let fallback: Region | undefined;
  for (let round = 0; round < MAX_ROUNDS; round++) {
    const values = nodes.map(([column, row]) => potentialAt(placeOf(ranges[0], column), placeOf(ranges[1], row)));
    const lowest = Math.min(...values.filter(Number.isFinite));
    if (!Number.isFinite(lowest)) break;
    fallback ??= { ranges, lowest };
    const dense = nodes.filter((_, i) => values[i] <= lowest + DEPTH);
    const spans = ranges.map((_, axis): Range => {
      const indices = dense.map((node) => node[axis]);
      return [Math.min(...indices) - 1, Math.max(...indices) + 1];
    });
    ranges = spans.map(([from, to], axis) => [
      placeOf(ranges[axis], from < 0 ? -N_CELLS : from),
      placeOf(ranges[axis], to > N_CELLS ? 2 * N_CELLS : to),
    ]);
    if (spans.every(([from, to]) => from >= 0 && to <= N_CELLS && to - from >= N_CELLS / 3)) return { ranges, lowest };
  }
  return fallback ?? { ranges: first, lowest: 0 };
}

const placeOf = ([from, to]: Range, index: number): number => from + ((to - from) * index) / N_CELLS;
