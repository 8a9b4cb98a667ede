/** Lists the changes to try on a point whose messages are simulated. */
import type { Catalog } from '../../api/descriptor.ts';
import type { AllReduceSpec } from '../../api/run.ts';
import { payloadTimes } from '../../networks/routing/utilization.ts';
import { linkTimes } from '../collective/busiest-link.ts';
import { cablesOfWinner, countLinkUse } from '../collective/link-use.ts';
import type { Winner } from '../collective/prepare-collective.ts';
import { type Prepared, prepareKind } from '../prepare.ts';
import { argumentTrials } from './argument-trials.ts';
import { cableLevels } from './cable-levels.ts';
import { cableSets } from './cable-sets.ts';
import { groupLinks } from './cables.ts';
import { repeatWith, settingTrials } from './setting-trials.ts';
import { type Baseline, type CableSet, FACTORS, type Trial } from './trials.ts';

/** `result` needs `linkBusy`. */
export function simulatedBaseline(
  catalog: Catalog,
  spec: AllReduceSpec,
  winner: Winner,
  result: Baseline['result'],
): Prepared<Baseline> {
  const { collective, candidate, onFabric } = winner;
  const runnable = collective.runnableOf(candidate);
  if (!runnable.ok) return runnable;
  const topology = prepareKind(catalog, 'topology', spec.topology);
  if (!topology.ok) return topology;
  const { schedule } = runnable.value;
  const network = cablesOfWinner(winner);
  const cables = groupLinks(network);
  const linkBusy = result.linkBusy!();
  const use = countLinkUse(winner, result.metrics.time ?? 0, linkBusy);
  // Engines report only the first job, and the engine of a plugin may report nothing.
  const ofPayload = onFabric ? linkTimes(network, onFabric.jobs) : use.bytes && payloadTimes(network, use.bytes);
  const busy = linkBusy.map((own, link) => Math.max(own, ofPayload?.[link] ?? 0));
  const used = [...cables.keys()].filter((cable) => cables[cable].some((link) => busy[link] > 0));

  const trialOf = (set: CableSet): Trial => ({
    change: set,
    run() {
      const factors = new Float64Array(network.from.length).fill(1);
      for (const link of set.cables.flatMap((cable) => cables[cable])) factors[link] = FACTORS[set.kind];
      return repeatWith(winner, { [set.kind]: factors });
    },
  });
  const levels = cableLevels(network, cables);
  const sets = cableSets(network, cables, used, busy, levels);
  const isFitted = network.shape.measuredFor !== undefined;
  const trials = [
    ...sets.filter(({ selection }) => selection === 'all').map(trialOf),
    ...argumentTrials(catalog, spec, network),
    ...settingTrials(catalog, winner, schedule, spec.engine, result),
    ...sets.filter(({ selection }) => selection !== 'all' && !isFitted).map(trialOf),
  ];
  return {
    ok: true,
    value: {
      result,
      topology: onFabric?.fabric.cables ?? topology.value,
      network,
      cables,
      levels,
      use,
      ...(!isFitted && { trialOf }),
      trials,
      nSteps: schedule.nSteps,
      nOtherRanks: network.shape.nRanks - collective.network.shape.nRanks,
      untried: isFitted ? [{ reason: 'fittedNetwork' }] : [],
    },
  };
}
