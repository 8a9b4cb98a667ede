/** Places the groups of a training. `best` chooses for them together, because a group alone would take the links of the others. */

import type { ListedGroups } from '../../api/collective.ts';
import type { Load } from '../../api/traffic.ts';
import { withNeededPaths } from '../../networks/jobs/fallback-paths.ts';
import { jobLinks } from '../../networks/jobs/job-links.ts';
import { placedNetwork } from '../../networks/jobs/placed-network.ts';
import { ALIKE } from '../collective/fastest-candidate.ts';
import { prepareKind } from '../prepare.ts';
import { type Cabling, required } from './network-history.ts';
import { type Placement, type Placing, placeGroup, placeGroups } from './placements.ts';

type Placements = readonly (Placement | undefined)[];

/** `loadsOf` simulates each bucket of the message. A group of one rank has no placement. */
export function chooseForGroups(
  placing: Placing,
  cabling: Cabling,
  groups: ListedGroups,
  loadsOf: (placement: Placement) => readonly Load[],
): Placements {
  const {
    catalog,
    spec,
    algorithm: { descriptor, values },
  } = placing;
  const linksOf = (placement: Placement): readonly number[] => [
    ...new Set(loadsOf(placement).flatMap(({ links }) => links)),
  ];
  const apart = placeGroups(placing, cabling, groups, linksOf);
  const crowded = apart.findIndex((one) => one?.sharing);
  if (!descriptor.candidates || descriptor.hasLibraryCosts || crowded < 0) return apart;

  const timeOf = (placements: Placements): number =>
    Math.max(...placements.map((one) => (one ? loadsOf(one).reduce((sum, { time }) => sum + time, 0) : 0)));
  const { network } = jobLinks(withNeededPaths(placedNetwork(cabling.network, groups[crowded])));
  let best = { placements: apart, time: timeOf(apart) };
  for (const { algorithm } of descriptor.candidates(network, values, catalog, undefined)) {
    try {
      const common = {
        ...placing,
        spec: { ...spec, algorithm },
        algorithm: required(prepareKind(catalog, 'algorithm', algorithm)),
      };
      if (timeOf([placeGroup(common, cabling, groups[crowded])]) >= ALIKE * best.time) continue;
      const placements = placeGroups(common, cabling, groups, linksOf).map(
        (one): Placement | undefined => one && { ...one, substitution: undefined, isChosen: true },
      );
      const time = timeOf(placements);
      if (time < ALIKE * best.time) best = { placements, time };
    } catch {
      // As for one group, a candidate that cannot run is skipped.
    }
  }
  return best.placements;
}
