/** Names the conditions of a comparison: one, a range, a few, or their number. */

import { andList } from '../../../base/text/and-list.ts';
import { valueHeadings } from '../../../charts/drawing/short-labels.ts';
import { quoted } from '../../answers/words.ts';
import type { Standings } from '../compare.ts';
import type { Layout } from '../field.ts';
import type { Ranking } from '../ranking.ts';
import { MAX_NAMED } from './phrases.ts';

export interface Places {
  /** The rankings with a result, in ascending order if the condition is one number. */
  readonly rankings: readonly Ranking[];
  readonly isOrdered: boolean;
  /** `size and n` */
  readonly axes: string;
  nameOf(ranking: Ranking): string;
  /** `at every size`, `up to 1 MiB`, `at 1 KiB and 1 GiB`. `some` must be in the order of `rankings`. */
  describe(some: readonly Ranking[]): string;
  /** `at 4 of 9 values of size` */
  count(n: number): string;
}

export function createPlaces(standings: Standings, { along, sectionAxes, positionOf, sectionOf }: Layout): Places {
  const nConditions = standings.rankings.length;
  const axes = andList([along.label, ...sectionAxes]);
  const firstPoints = new Map(standings.rankings.map((ranking, i) => [ranking, standings.field.groups[i][0]]));
  const positionIn = (ranking: Ranking): number | string => positionOf(firstPoints.get(ranking)!);
  const isOrdered = sectionAxes.length === 0 && typeof positionIn(standings.rankings[0]) === 'number';
  const all = isOrdered
    ? standings.rankings.toSorted((a, b) => Number(positionIn(a)) - Number(positionIn(b)))
    : standings.rankings;
  const rankings = all.filter(({ entries }) => entries.length > 0);
  const positions = [...new Set(all.map(positionIn))];
  const headings = new Map(valueHeadings(along, positions).map((heading, i) => [positions[i], heading]));

  const nameOf = (ranking: Ranking): string =>
    quoted([sectionOf(firstPoints.get(ranking)!), headings.get(positionIn(ranking))].filter(Boolean).join(', '));

  const count = (n: number): string =>
    n === nConditions
      ? `at every ${axes}`
      : `at ${n} of ${nConditions} ${sectionAxes.length > 0 ? 'combinations' : 'values'} of ${axes}`;

  function describe(some: readonly Ranking[]): string {
    if (some.length === rankings.length) return `at every ${axes}${some.length < nConditions ? ' with a result' : ''}`;
    const first = some[0];
    const last = some[some.length - 1];
    const isRange = isOrdered && some.length > 1 && all[all.indexOf(first) + some.length - 1] === last;
    if (isRange && first === all[0]) return `up to ${nameOf(last)}`;
    if (isRange && last === all.at(-1)) return `from ${nameOf(first)} on`;
    if (isRange) return `from ${nameOf(first)} to ${nameOf(last)}`;
    const maxNamed = sectionAxes.length > 0 ? 1 : MAX_NAMED;
    return some.length <= maxNamed ? `at ${andList(some.map(nameOf))}` : count(some.length);
  }

  return { rankings, isOrdered, axes, nameOf, describe, count };
}
