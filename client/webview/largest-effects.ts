/** The figures in which two runs of an experiment differ, largest effect first. */
import type { ExperimentReport } from '../../runtime/api/report.ts';
import { placeOfRow } from './table/row-of-point.ts';

export interface Effect {
  /** `size = 16 MiB, alg = ring` */
  readonly place: string;
  readonly figure: string;
  readonly unit: string;
  readonly before: number;
  readonly after: number;
}

/** Compares the figures that charts draw, or all if there are no charts, at the points of `pairedRows`. */
export function largestEffects(before: ExperimentReport, after: ExperimentReport): readonly Effect[] {
  const { metrics, charts } = after;
  const drawn = new Set(charts.map((chart) => (chart.kind === 'heatmap' ? chart.value.label : chart.y.label)));
  const wanted = metrics.filter(({ name }) => drawn.has(name));
  const figures = wanted.length > 0 ? wanted : metrics;
  const effects = pairedRows(before, after).flatMap(({ place, then, row }) => {
    return figures.flatMap(({ name, unit }): Effect[] => {
      const [old, now] = [then[name], row[name]];
      if (typeof old !== 'number' || typeof now !== 'number' || old === now) return [];
      return [{ place, figure: name, unit, before: old, after: now }];
    });
  });
  return effects.sort((one, other) => sizeOf(other) - sizeOf(one));
}

/** Pairs rows with equal axis values. A value that has taken the position of another, such as `sgd(0.2)` after `sgd(0.1)`, counts as equal. */
export function pairedRows(before: ExperimentReport, after: ExperimentReport) {
  const { axes } = after;
  const replacements = axes.map(({ name }) => {
    const [old, now] = [before, after].map(({ rows }) => [...new Set(rows.map((row) => row[name]))]);
    const isReplaced = (i: number): boolean =>
      old.length === now.length && !old.includes(now[i]) && !now.includes(old[i]);
    return new Map(now.map((value, i) => [value, isReplaced(i) ? old[i] : value]));
  });
  const rows = new Map(before.rows.map((row) => [placeOfRow(row, axes), row]));
  return after.rows.flatMap((row) => {
    const earlier = Object.fromEntries(axes.map(({ name }, i) => [name, replacements[i].get(row[name]) ?? null]));
    const then = rows.get(placeOfRow(earlier, axes));
    const changed = axes.filter(({ name }) => earlier[name] !== row[name] && earlier[name] !== null);
    const place = `${placeOfRow(row, axes)}${changed.length > 0 ? ` (before: ${placeOfRow(earlier, changed)})` : ''}`;
    return then ? [{ place, then, row }] : [];
  });
}

/** How far the ratio is from 1, in both directions alike. */
function sizeOf({ before, after }: Effect): number {
  const ratio = after / before;
  return ratio > 0 ? Math.abs(Math.log(ratio)) : Number.POSITIVE_INFINITY;
}

/** `0.5 x`; a dash if one of the figures is 0 or their signs differ. */
export function ratioText({ before, after }: Effect): string {
  const ratio = after / before;
  return ratio > 0 && Number.isFinite(ratio) ? `${Number(ratio.toPrecision(3))} ×` : '–';
}
