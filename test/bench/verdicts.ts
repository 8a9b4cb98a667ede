/** Judges the rows of a benchmark against their goals, and against the same rows of the previous release. */
import { median } from 'simple-statistics';
import type { Row, Unit } from './rows.ts';

/** One run of a benchmark in the working tree, and one in the previous release. */
export interface Pair {
  readonly now: readonly Row[];
  readonly before: readonly Row[];
}

/** With the medians of all pairs. */
export interface JudgedRow extends Row {
  /** The value in the previous release, and the median of the ratios to it. */
  readonly previous?: { readonly value: number; readonly ratio: number };
  readonly missesGoal: boolean;
  readonly isRegression: boolean;
}

/** Runs of the same code differ by up to this factor on a shared machine. */
const NOISE = 1.3;
/** Differences that are below the resolution of the measurements. */
const RESOLUTION: Readonly<Partial<Record<Unit, number>>> = { s: 0.005, ms: 0.05, '%': 2 };

export function judge(pairs: readonly Pair[]): readonly JudgedRow[] {
  return pairs[0].now.map((first) => {
    const rowIn = (rows: readonly Row[]): Row | undefined => rows.find(({ name }) => name === first.name);
    const medianOf = (read: (now: Row, before?: Row) => number | undefined): number | undefined => {
      const values = pairs.flatMap(({ now, before }) => read(rowIn(now) ?? first, rowIn(before)) ?? []);
      return values.length > 0 ? median(values) : undefined;
    };
    const value = medianOf((now) => now.value) ?? first.value;
    const goal = medianOf((now) => now.goal);
    const peers = Object.keys(first.peers ?? {}).map((peer) => [peer, medianOf((now) => now.peers?.[peer])]);
    const earlier = medianOf((_, before) => before?.value);
    const ratio = medianOf((now, before) => before && (now.value === before.value ? 1 : now.value / before.value)) ?? 1;
    const isSlower = earlier !== undefined && ratio > NOISE && value - earlier > (RESOLUTION[first.unit] ?? 0);
    return {
      ...first,
      value,
      goal,
      peers: Object.fromEntries(peers),
      previous: earlier === undefined ? undefined : { value: earlier, ratio },
      missesGoal: goal !== undefined && value > goal,
      isRegression: first.limit === undefined ? isSlower : value > first.limit,
    };
  });
}
