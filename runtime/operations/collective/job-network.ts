/**
 * The network on which a placed job plans its collective: without the GPUs that it does not own, and for algorithms
 * that choose among others with its ranks sorted by host.
 */
import type { AlgorithmDescriptor, Catalog } from '../../api/descriptor.ts';
import type { Network, PartialNodes } from '../../api/network.ts';
import type { AllReduceSpec } from '../../api/run.ts';
import { descriptorIn } from '../../bodies/kind-of-value.ts';
import { linkPlaces } from '../../nccl/model/link-places.ts';
import { type Arranged, arranged, inverse } from '../../networks/arrange/arrange.ts';
import { arrangedPlaces, irregularStructure } from '../../networks/arrange/irregular-structure.ts';
import { placedVertices } from '../../networks/arrange/placed-network.ts';
import { placedStructure } from '../../networks/arrange/placed-structure.ts';
import { buildNetwork } from '../../networks/build/network-builder.ts';
import { linksBetween } from '../../networks/routing/fabric-router.ts';
import { prepareSchedule } from '../prepare.ts';

export const THROUGH_IDLE_RANKS =
  'the ranks of the collective are only connected through idle ranks, which forward messages here; a library cannot use GPUs that its job does not own';
const HOSTS_UNKNOWN =
  'each placed rank counts as a node, because the ranks are not listed host by host; NCCL may be faster';
const NEEDS_EQUAL_NODES =
  'each rank counts as a node, because the algorithm fails on nodes with different numbers of ranks';
const SEPARATE_RAILS =
  'some NICs may be unused, because the nodes take part with different rails and no switch connects these; a cluster with spines between its rails can be faster';

export const PLACEMENT_NOTES: readonly string[] = [
  THROUGH_IDLE_RANKS,
  HOSTS_UNKNOWN,
  NEEDS_EQUAL_NODES,
  SEPARATE_RAILS,
];

/** `vertices` and `links` list all of the placed network, and end with the ones that `network` does not have. */
export interface JobNetwork extends Arranged {
  /** Tells the job networks of one topology apart. */
  readonly key: string;
  readonly notes: readonly string[];
}

const known = new WeakMap<Network, Map<string, JobNetwork>>();

/** The job's network for the algorithm of `spec`. A written algorithm may assume that all nodes have the same size. */
export function jobNetworkFor(catalog: Catalog, network: Network, spec: AllReduceSpec): JobNetwork {
  const { algorithm, collective, imbalance } = spec;
  const job = jobNetwork(network, descriptorIn('algorithm', algorithm, catalog), spec);
  const { partialNodes, ...shape } = job.network.shape;
  if (!partialNodes || !algorithm.body) return job;
  if (prepareSchedule(catalog, algorithm, job.network, collective, imbalance).ok) return job;
  return {
    ...job,
    network: { ...job.network, shape },
    key: `${job.key} flat`,
    notes: [...job.notes, NEEDS_EQUAL_NODES],
  };
}

export function jobNetwork(
  network: Network,
  algorithm: AlgorithmDescriptor | undefined,
  { groups, messages, collective }: Pick<AllReduceSpec, 'groups' | 'messages' | 'collective'>,
): JobNetwork {
  if (!network.placement) return { network, key: '', notes: [] };
  const sortsRanks = algorithm?.candidates !== undefined && !groups && !messages && collective !== 'sendReceive';
  const isLibrary = algorithm?.hasLibraryCosts === true;
  // The links of a single node would be analyzed again, with the whole network around them.
  if (algorithm?.byLinks && !algorithm.candidates && isOnOneSwitch(network)) {
    return { network: { ...network, shape: { ...network.shape, groups: undefined } }, key: 'one switch', notes: [] };
  }
  const key = `${sortsRanks} ${isLibrary}`;
  const ofNetwork = known.get(network) ?? new Map<string, JobNetwork>();
  const found = ofNetwork.get(key) ?? { ...derive(network, sortsRanks, isLibrary), key };
  known.set(network, ofNetwork.set(key, found));
  return found;
}

/** Converts an order of the job's network to the numbers of the placed network. */
export function inPlacedNumbers(order: Arranged, { vertices, links }: Arranged): Arranged {
  if (!vertices || !links) return order;
  return {
    network: order.network,
    vertices: vertices.map((_, i) => vertices[order.vertices?.[i] ?? i]),
    links: links.map((_, i) => links[order.links?.[i] ?? i]),
  };
}

function derive(network: Network, sortsRanks: boolean, isLibrary: boolean): Omit<JobNetwork, 'key'> {
  const { whole, ranks } = network.placement!;
  const inOrder = arranged(whole);
  const places = arrangedPlaces(whole, ranks);
  const hostSize = whole.shape.groups ? whole.shape.nRanks / linkPlaces(whole).nNodes : 1;
  const hosts = places.map((place) => Math.floor(place / hostSize));
  const order = [...ranks.keys()];
  const isSorted = sortsRanks && hostSize > 1;
  if (isSorted) {
    const firstOnHost = hosts.map((host) => hosts.indexOf(host));
    order.sort((a, b) => firstOnHost[a] - firstOnHost[b] || places[a] - places[b]);
  }
  const sorted = order.map((rank) => places[rank]);
  const { groups } = isSorted ? placedStructure(inOrder.network.shape, sorted) : network.shape;
  const irregular = isSorted ? irregularStructure(inOrder.network, sorted) : irregularStructure(whole, ranks);
  const losesHosts = groups?.size === 1 && !irregular.partialNodes && new Set(hosts).size < ranks.length;
  const notes = isLibrary && losesHosts ? [HOSTS_UNKNOWN] : [];
  const structured: Network = {
    ...network,
    shape: { ...network.shape, ...(groups && { groups }), ...irregular },
    ...(irregular.partialNodes && { isInsideHost: linksInsideHosts(network) }),
  };

  const nOwn = ranks.length + whole.shape.nSwitches;
  // The ranks of a grid have routers, through which a library still cannot plan paths.
  const hasRouters = whole.shape.grid !== undefined || whole.shape.isPartOfGrid;
  const dropsIdle = (isLibrary || !hasRouters) && canForward(network, nOwn);
  const used = dropsIdle ? usedVertices(network, nOwn) : undefined;
  if (dropsIdle && !used && !hasRouters) notes.push(THROUGH_IDLE_RANKS);
  if (used && irregular.partialNodes && lacksCommonRails(irregular.partialNodes)) notes.push(SEPARATE_RAILS);
  if (!used && !isSorted) return { network: structured, notes };
  const switches = [...network.outStart.subarray(1).keys()]
    .slice(ranks.length)
    .filter((vertex) => used?.has(vertex) ?? true);
  return { ...subnetwork(structured, [...order, ...switches]), notes };
}

/** Whether the rails are separate, and even the smallest node has a rail that another node lacks. */
function lacksCommonRails({ ranks, railOf, areRailsConnected }: PartialNodes): boolean {
  if (!railOf || areRailsConnected) return false;
  const rails = ranks.map((node) => node.map((rank) => railOf[rank]));
  const common = rails[0].filter((rail) => rails.every((ofNode) => ofNode.includes(rail)));
  return rails.every(({ length }) => length > common.length);
}

/** Whether the job is one node, whose ranks each have a single link to the same switch. */
function isOnOneSwitch({ shape: { nRanks, groups }, to, outStart, outLinks }: Network): boolean {
  const links = outLinks.subarray(0, outStart[nRanks]);
  return groups?.size === nRanks && links.length === nRanks && links.every((link) => to[link] === to[links[0]]);
}

/** Per link of a placed network, 1 if it is inside a host. */
function linksInsideHosts({ placement, from, to }: Network): Uint8Array {
  const { whole, ranks } = placement!;
  const { isInside } = linkPlaces(whole);
  if (from.length === isInside.length) return isInside;
  // A cable was removed after the placement, so links have other numbers.
  const vertices = placedVertices(whole.shape, ranks);
  return Uint8Array.from(from, (tail, link) => isInside[linksBetween(whole, vertices[tail], vertices[to[link]])[0]]);
}

/** Whether a vertex from `first` on has several neighbors. */
function canForward({ from, to, outStart, outLinks }: Network, first: number): boolean {
  for (let i = outStart[first] + 1; i < outLinks.length; i++) {
    if (from[outLinks[i]] === from[outLinks[i - 1]] && to[outLinks[i]] !== to[outLinks[i - 1]]) return true;
  }
  return false;
}

const neighborsOf = ({ outStart, outLinks, to }: Network, vertex: number): ReadonlySet<number> =>
  new Set(outLinks.subarray(outStart[vertex], outStart[vertex + 1]).map((link) => to[link]));

/** The vertices below `nOwn` that lie between ranks; `undefined` if they do not connect all ranks. */
function usedVertices(network: Network, nOwn: number): ReadonlySet<number> | undefined {
  const { nRanks, oneWay } = network.shape;
  const next = Array.from({ length: nOwn }, (_, vertex) =>
    [...neighborsOf(network, vertex)].filter((one) => one < nOwn),
  );
  const reachedFrom = (rank: number): Set<number> => {
    const reached = new Set([rank]);
    for (const vertex of reached) for (const one of next[vertex]) reached.add(one);
    return reached;
  };
  const used = reachedFrom(0);
  for (let rank = 0; rank < nRanks; rank++)
    if (!used.has(rank) || (oneWay && !reachedFrom(rank).has(0))) return undefined;
  // Removes dead ends, such as the rails of a job in one node.
  for (let before = 0; !oneWay && used.size !== before; ) {
    before = used.size;
    for (const vertex of used) {
      if (vertex >= nRanks && next[vertex].filter((one) => used.has(one)).length < 2) used.delete(vertex);
    }
  }
  return used;
}

/** `kept` begins with all ranks. */
function subnetwork(network: Network, kept: readonly number[]): Arranged {
  const { from, to, bandwidth, latency, interfaces, reducers, rated, isInsideHost, placement } = network;
  const { reduces: _, ...shape } = network.shape;
  const { nRanks } = shape;
  const vertices = followedByOthers(kept, network.outStart.length - 1);
  const numberOf = inverse(vertices);
  const own: number[] = [];
  for (let link = 0; link < from.length; link++) {
    if (Math.max(numberOf[from[link]], numberOf[to[link]]) < kept.length) own.push(link);
  }
  const canReduce = Uint8Array.from(kept.slice(nRanks), (vertex) => reducers?.[vertex - nRanks] ?? 0);
  const reduces = canReduce.includes(1);
  const counts = { nSwitches: kept.length - nRanks, nLinks: own.length };
  const { complete, groups } = placement!.whole.shape;
  const isFullMesh = (complete || groups?.mesh) && counts.nSwitches === 0 && own.length === nRanks * (nRanks - 1);
  const built = buildNetwork(
    { ...shape, ...counts, ...(isFullMesh && { complete: true }), ...(reduces && { reduces: 'some' }) },
    interfaces,
    (add) => {
      for (const link of own)
        add(numberOf[from[link]], numberOf[to[link]], bandwidth[link], latency[link], network.linkClass?.[link]);
    },
  );
  return {
    network: {
      ...built,
      ...(reduces && { reducers: canReduce }),
      ...(isInsideHost && { isInsideHost: Uint8Array.from(own, (link) => isInsideHost[link]) }),
      ...(rated && { rated: Float64Array.from(own, (link) => rated[link]) }),
    },
    vertices,
    links: followedByOthers(own, from.length),
  };
}

/** All numbers below `count`, starting with `first`. */
function followedByOthers(first: readonly number[], count: number): Int32Array {
  const isListed = new Uint8Array(count);
  for (const number of first) isListed[number] = 1;
  const all = new Int32Array(count);
  all.set(first);
  let next = first.length;
  for (let number = 0; number < count; number++) if (!isListed[number]) all[next++] = number;
  return all;
}
