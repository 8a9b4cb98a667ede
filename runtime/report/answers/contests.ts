/** The points about which an answer speaks. */

import { type FinishedPoint, isAt } from '../results/finished-points.ts';
import type { Verdict } from './selection.ts';

export interface Contest {
  readonly leader: FinishedPoint;
  /** The points under the same conditions. */
  readonly rivals: readonly FinishedPoint[];
}

/** The leader under each condition, as the comparison or the search has named it. */
export function contestsOf(
  { comparison, searches = [] }: Verdict,
  points: readonly FinishedPoint[],
): readonly Contest[] {
  if (points.length === 1) return [{ leader: points[0], rivals: [] }];
  const named =
    comparison?.criteria[0].conditions.map(({ at, ranking }) => ({ at, values: ranking.at(0)?.point })) ??
    searches.map(({ at, best }) => ({ at, values: best.at(0)?.axes }));
  return named.flatMap(({ at, values }) => {
    const rivals = points.filter((point) => isAt(point, at));
    const leader = values && rivals.find((point) => isAt(point, values));
    return leader ? [{ leader, rivals }] : [];
  });
}
