/** A lane is one flow of a connection as the simulation needs it: its resources and its latency. */
import type { Network } from '../../api/network.ts';
import { hashOf } from '../../networks/routing/next-links.ts';
import { sharedResources } from '../flow/shared-resources.ts';
import type { Connection } from './job.ts';
import type { PackedFlow } from './routed-job.ts';

export interface Lane extends PackedFlow {
  /** The links and network interfaces that can limit its rate, and the fraction of the rate that each carries. */
  resources: Int32Array;
  weights: Float64Array | undefined;
  /** s, of its longest path. */
  readonly latency: number;
  /** s per byte without other traffic: on its bottleneck, and on its first link. */
  readonly perByte: number;
  readonly perByteOfFirst: number;
  /** `true` if each of its messages has all its resources to itself, so that its rate needs no computation. */
  isAlone: boolean;
  /** Its number in `FlowProgress`; -1 before its first message. */
  index: number;
}

/** Per connection, a lane for each of its flows. */
export function lanesOf(
  network: Network,
  connections: readonly Connection[],
  flows: readonly (readonly PackedFlow[])[],
): Lane[][] {
  const paths: Int32Array[] = [];
  const nFlows = flows.reduce((n, { length }) => n + length, 0);
  const [src, dst] = [new Int32Array(nFlows), new Int32Array(nFlows)];
  connections.forEach((connection, c) => {
    for (const { links } of flows[c]) {
      src[paths.length] = connection.src;
      dst[paths.length] = connection.dst;
      paths.push(links);
    }
  });
  const { resourcesOf } = sharedResources(network, { src, dst }, paths);
  const arrival = new Float64Array(network.outStart.length - 1);
  let next = 0;
  return flows.map((ofConnection) => ofConnection.map((flow) => laneOf(network, flow, resourcesOf[next++], arrival)));
}

/** `arrival` is zero for all vertices, before and after. */
function laneOf(network: Network, { links, shares }: PackedFlow, resources: Int32Array, arrival: Float64Array): Lane {
  const { from, to, bandwidth } = network;
  let [latency, perByte] = [0, 0];
  for (let i = 0; i < links.length; i++) {
    const link = links[i];
    arrival[to[link]] = Math.max(arrival[to[link]], arrival[from[link]] + network.latency[link]);
    latency = Math.max(latency, arrival[to[link]]);
    perByte = Math.max(perByte, (shares?.[i] ?? 1) / bandwidth[link]);
  }
  for (let i = 0; i < links.length; i++) arrival[to[links[i]]] = 0;
  const hasInterfaces = shares && resources.length > links.length;
  const weights = hasInterfaces ? Float64Array.from(resources, (_, i) => shares[i] ?? 1) : shares;
  const perByteOfFirst = (shares?.[0] ?? 1) / bandwidth[links[0]];
  return { links, shares, resources, weights, latency, perByte, perByteOfFirst, isAlone: false, index: -1 };
}

/**
 * Keeps only the resources that can limit a rate. Of those that all lanes load alike, such as the uplinks of a leaf under
 * spraying, one is enough; they are recognized by a sum over their lanes with random coefficients. A resource of a single
 * lane is not needed if that lane shares one that is at least as tight.
 */
export function dropSpareResources(lanes: readonly Lane[], capacity: Float64Array): void {
  const sums = new Float64Array(capacity.length);
  lanes.forEach(({ resources, weights }, nth) => {
    const coefficient = hashOf(nth) + hashOf(nth, 1) / 2 ** 32;
    for (let i = 0; i < resources.length; i++)
      sums[resources[i]] += (coefficient * (weights?.[i] ?? 1)) / capacity[resources[i]];
  });
  const seen = new Set<number>();
  const isFirst = Array.from(sums, (sum) => seen.size < seen.add(sum).size);
  const nUsers = countUsers(lanes, capacity.length);
  for (const lane of lanes) {
    const { resources, weights } = lane;
    const loadOf = (i: number): number => (weights?.[i] ?? 1) / capacity[resources[i]];
    let shared = 0;
    for (let i = 0; i < resources.length; i++) if (nUsers[resources[i]] > 1) shared = Math.max(shared, loadOf(i));
    const kept: number[] = [];
    for (let i = 0; i < resources.length; i++)
      if (isFirst[resources[i]] && (nUsers[resources[i]] > 1 || loadOf(i) > shared)) kept.push(i);
    if (kept.length === resources.length) continue;
    lane.resources = new Int32Array(kept.map((i) => resources[i]));
    lane.weights = weights && new Float64Array(kept.map((i) => weights[i]));
  }
}

/** Marks those of `serial` that share no resource with another one of `lanes`. Serial lanes send one message at a time. */
export function markLoneLanes(lanes: readonly Lane[], serial: readonly Lane[], nResources: number): void {
  const nUsers = countUsers(lanes, nResources);
  for (const lane of serial) lane.isAlone = lane.resources.every((resource) => nUsers[resource] === 1);
}

function countUsers(lanes: readonly Lane[], nResources: number): Int32Array {
  const nUsers = new Int32Array(nResources);
  for (const { resources } of lanes) for (let i = 0; i < resources.length; i++) nUsers[resources[i]]++;
  return nUsers;
}
