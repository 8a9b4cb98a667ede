/**
 * The network on which a placed job plans its collective: without the GPUs that it does not own, and for algorithms
 * that choose among others with its ranks sorted by host.
 */

import type { AlgorithmDescriptor, Catalog } from '../../api/descriptor.ts';
import type { KindValue } from '../../api/expr.ts';
import type { Network, PartialNodes } from '../../api/network.ts';
import type { AllReduceSpec } from '../../api/run.ts';
import { descriptorIn } from '../../bodies/kind-of-value.ts';
import { linkPlaces } from '../../nccl/model/link-places.ts';
import { type Arranged, arranged } from '../../networks/arrange/arrange.ts';
import { lacksCommonRails, withNeededPaths } from '../../networks/arrange/fallback-paths.ts';
import { arrangedPlaces, irregularStructure } from '../../networks/arrange/irregular-structure.ts';
import { jobSubnetwork } from '../../networks/arrange/job-subnetwork.ts';
import { idleRankTest, verticesBetweenRanks } from '../../networks/arrange/job-vertices.ts';
import { placedVertices } from '../../networks/arrange/placed-network.ts';
import { placedStructure } from '../../networks/arrange/placed-structure.ts';
import { PCIE_ASSUMED } from '../../networks/files/pcie.ts';
import { linksBetween } from '../../networks/routing/fabric-router.ts';
import { type Prepared, prepareNetwork, prepareSchedule } from '../prepare.ts';
import { fallbackJob } from './fallback-job.ts';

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
  PCIE_ASSUMED,
];

/** `vertices` and `links` list all of the placed network, and end with the ones that `network` does not have. */
export interface JobNetwork extends Arranged {
  /** Tells the job networks of one topology apart. */
  readonly key: string;
  readonly notes: readonly string[];
  /** The job without the spines between rails, if its ranks are still connected. The faster of the two runs. */
  readonly alternative?: Arranged;
}

const known = new WeakMap<Network, Map<string, JobNetwork>>();

/** The network of a topology, with the fallback paths that its ranks need. */
export function prepareJobNetwork(catalog: Catalog, topology: KindValue): Prepared<Network> {
  const network = prepareNetwork(catalog, topology);
  return network.ok ? { ok: true, value: withNeededPaths(network.value) } : network;
}

/** The job's network for the algorithm of `spec`. A written algorithm may assume that all nodes have the same size. */
export function jobNetworkFor(catalog: Catalog, network: Network, spec: AllReduceSpec): JobNetwork {
  const { algorithm, collective, imbalance } = spec;
  const job = jobNetwork(network, descriptorIn('algorithm', algorithm, catalog), spec);
  if (!job.network.shape.partialNodes || !algorithm.body) return job;
  if (prepareSchedule(catalog, algorithm, job.network, collective, imbalance).ok) return job;
  return {
    ...job,
    network: withoutPartialNodes(job.network),
    alternative: job.alternative && { ...job.alternative, network: withoutPartialNodes(job.alternative.network) },
    key: `${job.key} flat`,
    notes: [...job.notes, NEEDS_EQUAL_NODES],
  };
}

function withoutPartialNodes({ shape: { partialNodes: _, ...shape }, ...links }: Network): Network {
  return { ...links, shape };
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

  // The ranks of a grid have routers, through which a library still cannot plan paths. GPUs have none.
  const hasRouters = (whole.shape.grid !== undefined || whole.shape.isPartOfGrid) && !whole.fallbackPaths;
  const nOwn = ranks.length + whole.shape.nSwitches;
  const dropsIdle = (isLibrary || !hasRouters) && canForward(network, nOwn);
  const used = dropsIdle ? verticesBetweenRanks(network, (vertex) => vertex >= nOwn) : undefined;
  const keptOf = (vertices: ReadonlySet<number> | undefined): readonly number[] => [
    ...order,
    ...[...network.outStart.subarray(1).keys()].slice(ranks.length).filter((vertex) => vertices?.has(vertex) ?? true),
  ];
  if (network.beforeFallback) {
    const job = fallbackJob(structured, keptOf(verticesBetweenRanks(network, idleRankTest(network))));
    const alternative = used && jobSubnetwork(structured, keptOf(used));
    return { ...job, notes: [...notes, ...job.notes], ...(alternative && { alternative }) };
  }
  if (dropsIdle && !used && !hasRouters) notes.push(THROUGH_IDLE_RANKS);
  if (used && irregular.partialNodes && hasSeparateRails(irregular.partialNodes)) notes.push(SEPARATE_RAILS);
  if (!used && !isSorted) return { network: structured, notes };
  return { ...jobSubnetwork(structured, keptOf(used)), notes };
}

const hasSeparateRails = ({ ranks, railOf, areRailsConnected }: PartialNodes): boolean =>
  railOf !== undefined && !areRailsConnected && lacksCommonRails(ranks.map((node) => node.map((rank) => railOf[rank])));

/** Whether the job is one node, whose ranks each have a single link to the same switch. */
function isOnOneSwitch({ shape: { nRanks, groups }, to, outStart, outLinks }: Network): boolean {
  const links = outLinks.subarray(0, outStart[nRanks]);
  return groups?.size === nRanks && links.length === nRanks && links.every((link) => to[link] === to[links[0]]);
}

/** Per link of a placed network, 1 if it is inside a host. */
function linksInsideHosts({ placement, from, to, beforeFallback, fallbackPaths }: Network): Uint8Array {
  if (beforeFallback) {
    const all = new Uint8Array(from.length).fill(Number(fallbackPaths?.kind === 'pcie'));
    all.set(linksInsideHosts(beforeFallback));
    return all;
  }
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
