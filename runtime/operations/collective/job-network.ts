/**
 * The network on which a placed job plans its collective: without the GPUs that it does not own, and for algorithms
 * that choose among others with its ranks sorted by host.
 */
import type { AlgorithmDescriptor } from '../../api/descriptor.ts';
import type { Network, NetworkShape } from '../../api/network.ts';
import type { AllReduceSpec } from '../../api/run.ts';
import { linkPlaces } from '../../nccl/model/link-places.ts';
import { type Arranged, arranged, inverse } from '../../networks/arrange/arrange.ts';
import { placedStructure } from '../../networks/arrange/placed-structure.ts';
import { buildNetwork } from '../../networks/build/network-builder.ts';

const THROUGH_IDLE_RANKS =
  'the placed ranks are only connected through idle ranks, which forward messages here; a library cannot use GPUs that its job does not own';
const HOSTS_UNKNOWN =
  'each placed rank counts as a node, because its hosts have different numbers of ranks or are not in order; NCCL may be faster';

/** `vertices` and `links` list all of the placed network, and end with the ones that `network` does not have. */
export interface JobNetwork extends Arranged {
  /** Tells the job networks of one topology apart. */
  readonly key: string;
  readonly notes: readonly string[];
}

const known = new WeakMap<Network, Map<string, JobNetwork>>();

export function jobNetwork(
  network: Network,
  algorithm: AlgorithmDescriptor | undefined,
  { groups, messages, collective }: Pick<AllReduceSpec, 'groups' | 'messages' | 'collective'>,
): JobNetwork {
  if (!network.placement) return { network, key: '', notes: [] };
  const sortsRanks = algorithm?.candidates !== undefined && !groups && !messages && collective !== 'sendReceive';
  const isLibrary = algorithm?.hasLibraryCosts === true;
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
  const placeOf = inOrder.vertices && inverse(inOrder.vertices);
  const places = ranks.map((rank) => placeOf?.[rank] ?? rank);
  const hostSize = whole.shape.groups ? whole.shape.nRanks / linkPlaces(whole).nNodes : 1;
  const hosts = places.map((place) => Math.floor(place / hostSize));
  const order = [...ranks.keys()];
  const isSorted = sortsRanks && hostSize > 1;
  if (isSorted) {
    const firstOnHost = hosts.map((host) => hosts.indexOf(host));
    order.sort((a, b) => firstOnHost[a] - firstOnHost[b] || places[a] - places[b]);
  }
  const { groups } = isSorted
    ? placedStructure(
        inOrder.network.shape,
        order.map((rank) => places[rank]),
      )
    : network.shape;
  const notes = isLibrary && groups?.size === 1 && new Set(hosts).size < ranks.length ? [HOSTS_UNKNOWN] : [];

  const nOwn = ranks.length + whole.shape.nSwitches;
  const vertices = [...network.outStart.subarray(1).keys()];
  // The ranks of a grid have routers, through which a library still cannot plan paths.
  const hasRouters = whole.shape.grid !== undefined;
  const dropsIdle =
    (isLibrary || !hasRouters) && vertices.slice(nOwn).some((idle) => neighborsOf(network, idle).size > 1);
  const used = dropsIdle ? usedVertices(network, nOwn) : undefined;
  if (dropsIdle && !used && !hasRouters) notes.push(THROUGH_IDLE_RANKS);
  if (!used && !isSorted) return { network, notes };
  const switches = vertices.slice(ranks.length).filter((vertex) => used?.has(vertex) ?? true);
  return { ...subnetwork(network, [...order, ...switches], groups), notes };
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
function subnetwork(network: Network, kept: readonly number[], groups: NetworkShape['groups']): Arranged {
  const { from, to, bandwidth, latency, interfaces, reducers, rated } = network;
  const { reduces: _, ...shape } = network.shape;
  const { nRanks } = shape;
  const vertices = Int32Array.from(new Set([...kept, ...network.outStart.subarray(1).keys()]));
  const numberOf = inverse(vertices);
  const own = [...from.keys()].filter((link) => Math.max(numberOf[from[link]], numberOf[to[link]]) < kept.length);
  const canReduce = Uint8Array.from(kept.slice(nRanks), (vertex) => reducers?.[vertex - nRanks] ?? 0);
  const reduces = canReduce.includes(1);
  const counts = { nSwitches: kept.length - nRanks, nLinks: own.length };
  const built = buildNetwork(
    { ...shape, ...counts, groups, ...(reduces && { reduces: 'some' }) },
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
      ...(rated && { rated: Float64Array.from(own, (link) => rated[link]) }),
    },
    vertices,
    links: Int32Array.from(new Set([...own, ...from.keys()])),
  };
}
