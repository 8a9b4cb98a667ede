/** Lists the changes to try on a point with a closed form, which knows one kind of cable inside nodes and one between them. */
import type { Cluster } from '../../api/cluster.ts';
import type { Catalog } from '../../api/descriptor.ts';
import type { AllReduceSpec } from '../../api/run.ts';
import { linkPlaces } from '../../networks/jobs/link-places.ts';
import { countLinkUse } from '../collective/link-use.ts';
import { runOnCluster } from '../collective/on-cluster.ts';
import type { Winner } from '../collective/prepare-collective.ts';
import { failed } from '../point-result.ts';
import { type Prepared, prepareKind } from '../prepare.ts';
import { argumentTrials } from './argument-trials.ts';
import { cableLevels } from './cable-levels.ts';
import { groupLinks } from './cables.ts';
import { type Baseline, type CableSet, FACTORS, type Trial } from './trials.ts';

const BETWEEN_NODES = { bandwidth: 'networkBandwidth', latency: 'networkLatency' } as const;

/** Without `winner`, the traffic of links is unknown. */
export function clusterBaseline(
  catalog: Catalog,
  spec: AllReduceSpec,
  winner: Winner | undefined,
  result: Baseline['result'],
): Prepared<Baseline> {
  const topology = prepareKind(catalog, 'topology', spec.topology);
  if (!topology.ok) return topology;
  const { descriptor, values } = topology.value;
  const cluster = descriptor.cluster!(values)!;
  const network = descriptor.build(values);
  const cables = groupLinks(network);
  const { isInside } = linkPlaces(network);
  const all = [...cables.keys()];
  const insideNodes = all.filter((cable) => isInside[cables[cable][0]]);
  const betweenNodes = all.filter((cable) => !isInside[cables[cable][0]]);
  const levels: Omit<CableSet, 'kind'>[] = [{ selection: 'all', cables: all }];
  if (insideNodes.length > 0 && betweenNodes.length > 0)
    levels.push({ selection: 'insideNodes', cables: insideNodes }, { selection: 'betweenNodes', cables: betweenNodes });

  const trialOf = (set: CableSet): Trial => ({
    change: set,
    run() {
      const run = runOnCluster(catalog, spec, changedValues(cluster, set));
      if (!run) return failed({ code: 'run/failed', message: 'the closed form does not apply to these speeds' });
      return { ok: true, value: { time: run.time, ...(run.chosen !== result.chosen && { algorithm: run.chosen }) } };
    },
  });
  return {
    ok: true,
    value: {
      result,
      topology: topology.value,
      network,
      cables,
      levels: cableLevels(network, cables),
      use: winner ? countLinkUse(winner, result.metrics.time ?? 0, undefined) : {},
      trials: [
        ...levels.flatMap((level) => [
          trialOf({ kind: 'bandwidth', ...level }),
          trialOf({ kind: 'latency', ...level }),
        ]),
        ...argumentTrials(catalog, spec, network),
      ],
      nSteps: null,
      untried: [{ reason: 'closedForm' }],
    },
  };
}

function changedValues(cluster: Cluster, { kind, selection }: CableSet): Partial<Cluster> {
  const between = BETWEEN_NODES[kind];
  return {
    ...(selection !== 'betweenNodes' && { [kind]: FACTORS[kind] * cluster[kind] }),
    ...(selection !== 'insideNodes' && { [between]: FACTORS[kind] * cluster[between] }),
  };
}
