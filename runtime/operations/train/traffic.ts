/** Connects the clock of a training run to its network. No message is timed before it is sent. */
import type { Catalog } from '../../api/descriptor.ts';
import type { Network } from '../../api/network.ts';
import type { TrainSpec } from '../../api/run.ts';
import type { Traffic } from '../../api/traffic.ts';
import type { TrainingParts } from '../../training/loop/start-training.ts';
import { wholeStepOnly } from '../../training/methods/check-fit.ts';
import { TrafficError } from '../point-result.ts';
import { prepareKind } from '../prepare.ts';
import { collectiveTimes } from './collective-times.ts';
import { exchangeTimes } from './exchange-times.ts';
import { networkHistory, required } from './network-history.ts';
import { pathsToServers } from './paths-to-servers.ts';
import { EQUAL_SHARES, transferTimes } from './transfer-times.ts';
import type { MessageRunner } from './unlisted-kinds.ts';

/** Both sets are filled during the run. */
export interface RunTraffic extends Traffic {
  /** The algorithms that ran, if the named one selects among several, or if another one ran in its place. */
  readonly chosen: Set<string>;
  /** Why another algorithm ran, and which approximations have affected the times. */
  readonly notes: Set<string>;
}

/** This function and those of its result throw `TrafficError`. */
export function createTraffic(
  catalog: Catalog,
  spec: TrainSpec,
  { workers, graph }: TrainingParts,
  network: Network | undefined,
  runAllReduce: MessageRunner,
): RunTraffic {
  const chosen = new Set<string>();
  const notes = new Set<string>();
  const { id, seed, topology, algorithm: named, engine } = spec;
  if (!topology || !network) return { chosen, notes };
  const history = networkHistory(catalog, spec, topology, network);
  const { nRanks, nSwitches, nLinks, oneWay } = history.first.network.shape;
  if (spec.routes && !oneWay && nLinks === 2 * (nRanks + nSwitches - 1)) {
    notes.add('`routes` has no paths to choose from, because the network is a tree');
  }
  const onUnequal = (): void => void notes.add(EQUAL_SHARES);
  const traffic: RunTraffic = {
    chosen,
    notes,
    changes: history.changes,
    direct: ({ reached = 1 }) => transferTimes(history, reached, onUnequal),
    neighbours:
      graph && history.isHealthy && !history.routing
        ? ({ size, reached = 1 }) => {
            const bandwidth = network.bandwidth.map((rate) => rate * reached);
            return exchangeTimes({ ...network, bandwidth }, graph, size, onUnequal);
          }
        : undefined,
  };
  if (!named || !engine) return traffic;
  const algorithm = required(prepareKind(catalog, 'algorithm', named));
  if (workers?.descriptor.facts(workers.values).isAsynchronous) {
    return { ...traffic, server: ({ reached = 1 }) => pathsToServers(history, algorithm, reached) };
  }
  const overlap = spec.overlap && required(prepareKind(catalog, 'overlap', spec.overlap));
  if (overlap?.descriptor.plan) throw new TrafficError(wholeStepOnly(overlap.descriptor.name));
  const parts = {
    catalog,
    spec: { id, seed, algorithm: named, engine },
    algorithm,
    overlap,
    history,
    hasFaults: history.faults.length > 0,
    runAllReduce,
    chosen,
    notes,
  };
  return { ...traffic, collectives: (message) => collectiveTimes(parts, message) };
}
