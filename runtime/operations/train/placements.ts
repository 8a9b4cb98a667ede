/** Places a collective on the ranks that take part: those of one round, or of groups that run at the same time. */
import type { AlgorithmDescriptor, BoundKind, Catalog } from '../../api/descriptor.ts';
import type { AllReduceSpec } from '../../api/run.ts';
import { participantsOf, shapeOfRanks, verticesOfRanks } from '../../collectives/schedule/participants.ts';
import { writeSchedule } from '../../engines/written-schedule.ts';
import { inverse } from '../../networks/arrange/arrange.ts';
import { hasLayers } from '../../networks/routing/fabric-of.ts';
import { pointSchedule } from '../collective/point-schedule.ts';
import { firstError } from '../prepare.ts';
import type { Cabling } from './network-history.ts';
import { substituteAlgorithm } from './reduction-times.ts';
import { subnetworksOf } from './subnetwork.ts';
import { listedNetwork, ROUND_ENGINE, withRanks, withUnlistedKinds } from './unlisted-kinds.ts';

/** Everything that the time of a collective depends on, apart from its message and the link faults. */
export interface Placement extends Pick<AllReduceSpec, 'topology' | 'algorithm' | 'groups'> {
  readonly nRanks: number;
  /** The engine of the run if absent. */
  readonly engine?: AllReduceSpec['engine'];
  /** For link faults: the number in `topology` of each vertex of the whole network; the same if absent. */
  readonly numberOf?: Int32Array;
  /** Why `algorithm` runs instead of the named one. */
  readonly substitution?: string;
  /** Whether it shares links with other groups. */
  readonly sharesLinks?: boolean;
  /** By link: among how many groups its bandwidth is divided; 1 if absent. */
  readonly sharing?: readonly number[];
  /** The link of the whole network for each link of `topology`, as `~link` for a copy; the same if absent. */
  readonly linkOf?: readonly number[];
  readonly standIns?: StandIns;
  /** The ranks of `topology` that only serve: their workers neither send nor receive. */
  readonly silent?: readonly number[];
}

/** On a symmetric network, the first ranks are simulated in place of the actual ones. `~rank` is beside that server. */
export interface StandIns {
  readonly simulated: readonly number[];
  readonly actual: readonly number[];
}

export function standInsOf(servers: readonly number[], senders: readonly number[]): StandIns {
  const simulated = [...servers];
  for (let rank = 0; simulated.length < servers.length + senders.length; rank++) {
    if (!servers.includes(rank)) simulated.push(rank);
  }
  return { simulated, actual: servers.concat(senders.map((rank) => (servers.includes(rank) ? ~rank : rank))) };
}

export interface Placing {
  readonly catalog: Catalog;
  readonly spec: Pick<AllReduceSpec, 'id' | 'seed' | 'algorithm' | 'engine'>;
  readonly algorithm: BoundKind<AlgorithmDescriptor>;
  readonly hasFaults: boolean;
}

export const placeAll = ({ spec }: Placing, { topology, network }: Cabling): Placement => ({
  topology,
  algorithm: spec.algorithm,
  nRanks: network.shape.nRanks,
});

/** Servers take part in every round. If the worker of a server's rank sends, it is a client beside the server. */
export function placeRound(placing: Placing, cabling: Cabling, senders: readonly number[]): Placement {
  const { catalog, spec, algorithm: bound, hasFaults } = placing;
  const { topology, network, fabric } = cabling;
  const { shape } = network;
  if (senders.length === shape.nRanks) return placeAll(placing, cabling);
  const { servers, nOthers, args, unfit, ranksWith } = participantsOf(bound, shape, senders.length);
  const parts = subnetworksOf(network);
  const isSymmetric = parts.isSymmetric && !hasFaults && servers.length + nOthers <= shape.nRanks;
  const clients = senders.filter((rank) => !servers.includes(rank));
  const standIns = isSymmetric ? standInsOf(servers, senders) : undefined;
  if (servers.length + (isSymmetric ? nOthers : clients.length) === shape.nRanks) {
    const silent = isSymmetric ? servers : servers.filter((rank) => !senders.includes(rank));
    return { ...placeAll(placing, cabling), standIns, silent };
  }

  const named = spec.algorithm;
  const algorithm = unfit ? substituteAlgorithm(catalog) : { ...named, args: { ...named.args, ...args } };
  const substitution =
    unfit && `${named.label} cannot run among the ${nOthers} workers of a round, so ${algorithm.label} is used instead`;
  const anyRanks = ranksWith(Array(nOthers).keys());
  const silent = unfit ? [] : servers.map((rank) => anyRanks.indexOf(rank));
  const common = { algorithm, substitution, silent, nRanks: anyRanks.length };
  if (isSymmetric) return { ...common, topology: withRanks(topology, anyRanks), standIns };

  const besideServers = senders.filter((rank) => servers.includes(rank)).map((rank) => ~rank);
  const queue = [...inOrder(bound, cabling, clients), ...besideServers].reverse();
  const ranks = anyRanks.map((rank) => (servers.includes(rank) ? rank : (queue.pop() as number)));
  if (hasLayers(fabric) && besideServers.length === 0) {
    return { ...common, topology: withRanks(topology, ranks), numberOf: inverse(verticesOfRanks(shape, ranks)) };
  }
  const { listed, numberOf, linkOf } = parts.of(ranks);
  const engine = !parts.isUniform && catalog.find('engine', spec.engine.kind)?.isDefault ? ROUND_ENGINE : undefined;
  return {
    ...common,
    engine,
    topology: listedNetwork(listed, topology, fabric.routing !== undefined),
    numberOf,
    linkOf,
  };
}

/** A link that k groups use gives each 1/k of its bandwidth. A group of fewer than two senders has no placement. */
export function placeGroups(
  { catalog, spec, algorithm: bound, hasFaults }: Placing,
  cabling: Cabling,
  groups: readonly (readonly number[])[],
  size: number,
): readonly (Placement | undefined)[] {
  const { topology, network } = cabling;
  const { descriptor, values } = bound;
  const { isStar, isSymmetric } = subnetworksOf(network);
  const place = (senders: readonly number[], sharing?: readonly number[]): Placement => {
    const standIns = isSymmetric && !hasFaults ? standInsOf([], senders) : undefined;
    const ranks = standIns?.simulated ?? inOrder(bound, cabling, senders);
    const unfit = firstError(descriptor.requires(shapeOfRanks(network.shape, ranks.length), values));
    const algorithm = unfit ? substituteAlgorithm(catalog) : spec.algorithm;
    return {
      topology: withRanks(topology, ranks, sharing),
      algorithm,
      sharing,
      standIns,
      nRanks: ranks.length,
      numberOf: hasFaults ? inverse(verticesOfRanks(network.shape, ranks)) : undefined,
      substitution:
        unfit &&
        `${spec.algorithm.label} cannot run in groups of some of these sizes, so ${algorithm.label} is used for them`,
    };
  };
  const active = groups.filter(({ length }) => length > 1);
  if (isStar || isSymmetric || active.length < 2) return groups.map((one) => (one.length > 1 ? place(one) : undefined));

  const all = [...network.from.keys()];
  const linksOfGroup = (senders: readonly number[]): readonly number[] => {
    const { topology: own, algorithm } = place(senders);
    return (
      linksOf(withUnlistedKinds(catalog), { ...spec, topology: own, algorithm, sentence: 'allreduce', size }) ?? all
    );
  };
  const users = new Map<number, number>();
  for (const link of active.flatMap(linksOfGroup)) users.set(link, (users.get(link) ?? 0) + 1);
  const sharesLinks = [...users.values()].some((count) => count > 1);
  // An algorithm that selects among others could move to the idle links, as could those of all other groups.
  const ofIdle = descriptor.candidates ? active.length : 1;
  const sharing = sharesLinks || ofIdle > 1 ? all.map((link) => users.get(link) ?? ofIdle) : [];
  return groups.map((one) => (one.length > 1 ? { ...place(one, sharing), sharesLinks } : undefined));
}

/** On a star, an algorithm that chooses the order of its ranks does so by their links, not by their numbers. */
function inOrder({ descriptor, values }: Placing['algorithm'], { network }: Cabling, ranks: readonly number[]) {
  const { isStar, compareLinks } = subnetworksOf(network);
  return isStar && descriptor.ordersRanks?.(values) ? ranks.toSorted(compareLinks) : ranks;
}

/** The links that an all-reduce uses on its own; `undefined` if its messages cannot be listed. */
function linksOf(catalog: Catalog, spec: AllReduceSpec): readonly number[] | undefined {
  const found = pointSchedule(catalog, spec);
  if (!found.ok) return undefined;
  const { transfers, pathOf } = writeSchedule(found.value.network, found.value.schedule);
  const links = new Set<number>();
  for (let transfer = 0; transfer < transfers.nTransfers; transfer++)
    for (const link of pathOf(transfer)) links.add(link);
  return [...links];
}
