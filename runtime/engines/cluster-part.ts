/**
 * Simulates the part of a run that stands for all of it on a cluster of equal nodes. Links that carry the same messages
 * at the same times become one link, so the analytic engine finds the times of the whole run.
 */
import type { Cluster, ClusterPart, ClusterTimes } from '../api/cluster.ts';
import type { Network } from '../api/network.ts';
import { dependencies } from '../collectives/schedule/dependencies.ts';
import { writeOut } from '../collectives/schedule/write-out.ts';
import { simulateWritten } from './analytic.ts';

/** The links of a GPU: its NIC's links, and then the links inside its node. */
const [TO_RAIL, FROM_RAIL, TO_SWITCH, FROM_SWITCH] = [0, 1, 2, 3];
const FIRST_INSIDE = TO_SWITCH;

/** Routes are those of a single unit: inside the node to the rail of the destination, then along this rail. */
export function simulateClusterPart(cluster: Cluster, part: ClusterPart): ClusterTimes {
  const { gpus, inside } = cluster;
  const { nodes, isOneRail, nChunks, nSteps, emit, chunkSize } = part;
  const nRanks = cluster.nodes * gpus;
  const nKept = isOneRail ? nodes : nodes * gpus;
  const perGpu = FIRST_INSIDE + (gpus === 1 ? 0 : inside === 'switch' ? 2 : gpus - 1);
  const linkOf = (rank: number, which: number): number =>
    ((isOneRail ? Math.floor(rank / gpus) : rank) % nKept) * perGpu + which;

  const pathBetween = (src: number, dst: number): readonly number[] => {
    if (dst >= nRanks) return [linkOf(src, TO_SWITCH)];
    if (src >= nRanks) return [linkOf(dst, FROM_SWITCH)];
    const gate = src - (src % gpus) + (dst % gpus);
    const onRail = gate === dst ? [] : [linkOf(gate, TO_RAIL), linkOf(dst, FROM_RAIL)];
    if (gate === src) return onRail;
    if (inside === 'switch') return [linkOf(src, TO_SWITCH), linkOf(gate, FROM_SWITCH), ...onRail];
    return [linkOf(src, FIRST_INSIDE + ((gate - src + gpus) % gpus) - 1), ...onRail];
  };

  const transfers = writeOut({ nRanks, nChunks, nSteps, stepsPerPhase: nSteps, emit });
  const { nTransfers, src, dst } = transfers;
  const nCopies = nodes * gpus;
  /** Switches follow the ranks that are kept. */
  const keptOf = (vertex: number): number =>
    vertex < nRanks ? vertex % nCopies : nCopies + ((vertex - nRanks) % nodes);
  const cells = { ...transfers, src: src.map(keptOf), dst: dst.map(keptOf), count: new Int32Array(nTransfers).fill(1) };

  const paths: Int32Array[] = [];
  const known = new Map<number, number>();
  const nVertices = nCopies + nodes;
  const pathAt = src.map((from, t) => {
    const isRemote = Math.floor(from / gpus) !== Math.floor(dst[t] / gpus);
    const key = 2 * (cells.src[t] * nVertices + cells.dst[t]) + Number(isRemote);
    if (!known.has(key)) known.set(key, paths.push(Int32Array.from(pathBetween(from, dst[t]))) - 1);
    return known.get(key)!;
  });

  const written = {
    nChunks,
    transfers,
    waits: dependencies(cells, nVertices, nChunks),
    pathOf: (t: number) => paths[pathAt[t]],
  };
  const { time, linkBusy } = simulateWritten(linksOf(cluster, nKept, perGpu), written, chunkSize * nChunks);
  const [mostBusy, meanBusy] = [
    { inside: 0, card: 0 },
    { inside: 0, card: 0 },
  ];
  linkBusy.forEach((busy, link) => {
    const place = link % perGpu < FIRST_INSIDE ? 'card' : 'inside';
    mostBusy[place] = Math.max(mostBusy[place], busy);
    meanBusy[place] += busy / (nKept * (place === 'card' ? FIRST_INSIDE : perGpu - FIRST_INSIDE));
  });
  return { time, mostBusy, meanBusy };
}

/** The links begin and end at a single vertex, because dependencies and paths are already known. */
function linksOf(cluster: Cluster, nGpus: number, perGpu: number): Network {
  const nLinks = nGpus * perGpu;
  const byPlace = (nic: number, inside: number): Float64Array =>
    Float64Array.from({ length: nLinks }, (_, link) => (link % perGpu < FIRST_INSIDE ? nic : inside));
  return {
    shape: { nRanks: 1, nSwitches: 0, nLinks },
    from: new Int32Array(nLinks),
    to: new Int32Array(nLinks),
    bandwidth: byPlace(cluster.networkBandwidth, cluster.bandwidth),
    latency: byPlace(cluster.networkLatency, cluster.latency),
    outStart: Int32Array.of(0, nLinks),
    outLinks: Int32Array.from({ length: nLinks }, (_, link) => link),
    interfaces: 0,
  };
}
