/** Chooses the runs of an experiment whose traffic the network view shows. */
import type { ExperimentReport } from '../../runtime/api/report.ts';
import type { PlaceOfPoint } from '../panel/ask-of-point.ts';

export interface ShownRun {
  readonly axes: PlaceOfPoint;
  /** Present if there is a choice of seeds. */
  readonly label?: string;
}

/**
 * The point that was opened, otherwise the last one. With several seeds it is the slowest one, with its median and its
 * worst seed, after a seed that was opened.
 */
export function shownRuns(
  { axes, rows }: Pick<ExperimentReport, 'axes' | 'rows'>,
  opened?: PlaceOfPoint,
): readonly ShownRun[] {
  const names = axes.map(({ name }) => name);
  const placeOf = (row: PlaceOfPoint): PlaceOfPoint =>
    Object.fromEntries(names.map((name) => [name, row[name] ?? null]));
  const byTime = names.includes('seed')
    ? rows.filter(({ time }) => typeof time === 'number').sort((a, b) => Number(a.time) - Number(b.time))
    : [];
  const point = opened ?? byTime.at(-1) ?? rows.at(-1);
  if (!point) return [];
  const seeds = byTime.filter((row) => names.every((name) => name === 'seed' || row[name] === point[name]));
  if (seeds.length < 2 || seeds[0].time === seeds[seeds.length - 1].time) return [{ axes: opened ?? placeOf(point) }];
  // The seed that the sentence on collisions names.
  const [median, worst] = [seeds[seeds.length >> 1], seeds[seeds.length - 1]];
  const own = seeds.filter((row) => row.seed === opened?.seed);
  const labelOf = (row: PlaceOfPoint) =>
    `${row === worst ? 'worst ' : row === median ? 'median ' : ''}seed (${row.seed})`;
  return [...new Set([...own, median, worst])].map((row) => ({ axes: placeOf(row), label: labelOf(row) }));
}
