/**
 * Ideal times of algorithms on clusters of equal nodes, in closed form, for sizes at which not every message can be
 * simulated. Tests compare them with the analytic engine on smaller clusters.
 */
import type { ByPlace, Cluster, ClusterMessage, ClusterRun, ClusterTimes } from '../../../api/cluster.ts';

/** s of a message of `size` bytes without contention: inside a node, and on a rail. */
export function hopsOf(cluster: Cluster, size: number): ByPlace {
  const { inside, bandwidth, latency, networkBandwidth, networkLatency } = cluster;
  return {
    inside: (inside === 'switch' ? 2 : 1) * latency + size / bandwidth,
    card: 2 * networkLatency + size / networkBandwidth,
  };
}

/** s that links need for the B that each GPU sends inside its node, and on its NIC. */
function busyOf({ inside, gpus, nodes, bandwidth, networkBandwidth }: Cluster, sent: ByPlace): ByPlace {
  const nLinks = inside === 'switch' ? 1 : gpus - 1;
  return {
    inside: gpus > 1 ? sent.inside / (nLinks * bandwidth) : 0,
    card: nodes > 1 ? sent.card / networkBandwidth : 0,
  };
}

/** 2 for an all-reduce, 1 for its halves. */
export const roundsOf = ({ collective }: ClusterMessage): number | undefined =>
  collective === 'allReduce' ? 2 : collective === 'allGather' || collective === 'reduceScatter' ? 1 : undefined;

export const throughSpines = ({ units }: Cluster) => units && ({ isEstimate: true } as const);

/** Rings in the nodes, then on each rail. No two messages share a link. */
export function hierarchicalRun(cluster: Cluster, message: ClusterMessage): ClusterRun | undefined {
  const rounds = roundsOf(message);
  if (!rounds) return undefined;
  const { nodes, gpus, bandwidth } = cluster;
  const [ofNode, ofRail] = [message.size / gpus, message.size / (gpus * nodes)];
  const sent = { inside: rounds * (gpus - 1) * ofNode, card: rounds * (nodes - 1) * ofRail };
  const meanBusy = busyOf(cluster, sent);
  return {
    time: rounds * ((gpus - 1) * hopsOf(cluster, ofNode).inside + (nodes - 1) * hopsOf(cluster, ofRail).card),
    stepsPerPhase: gpus + nodes - 2,
    mostBusy: { ...meanBusy, inside: sent.inside / bandwidth },
    meanBusy,
    sent: nodes * gpus * (sent.inside + sent.card),
    ...throughSpines(cluster),
  };
}

/** Each rank sends its buffer to the next one. The last of a node changes the rail inside a node. */
export function sendRun(cluster: Cluster, { collective, size }: ClusterMessage): ClusterRun | undefined {
  if (collective !== 'sendReceive') return undefined;
  const { nodes, gpus, bandwidth, networkBandwidth } = cluster;
  const { inside, card: nic } = hopsOf(cluster, 0);
  const mostBusy = { inside: gpus > 1 ? size / bandwidth : 0, card: nodes > 1 ? size / networkBandwidth : 0 };
  return {
    time: (gpus > 1 ? inside : 0) + (nodes > 1 ? nic : 0) + Math.max(mostBusy.inside, mostBusy.card),
    stepsPerPhase: 1,
    mostBusy,
    meanBusy: busyOf(cluster, { inside: size, card: size / gpus }),
    sent: nodes * gpus * size,
    ...throughSpines(cluster),
  };
}

/** An all-to-all whose busiest link never waits: for unequal loads and spines, where nodes differ. */
export function exchangeRun(cluster: Cluster, message: ClusterMessage, nSteps: number): ClusterRun | undefined {
  const { collective, size, imbalance } = message;
  if (collective !== 'allToAll') return undefined;
  const { nodes, gpus, units } = cluster;
  const meanBusy = busyOf(cluster, { inside: size * (1 - 1 / gpus), card: size * (1 - 1 / nodes) });
  const ofSpines = units ? (units.oversubscription * (nodes - units.nodes)) / (nodes - 1) : 1;
  const mostBusy = { ...meanBusy, card: meanBusy.card * Math.max(imbalance, ofSpines) };
  const { inside, card: nic } = hopsOf(cluster, 0);
  const time = inside + nic + Math.max(mostBusy.inside, mostBusy.card);
  const sent = size * (nSteps === 1 ? nodes * gpus - 1 : 2 * nodes * gpus - nodes - gpus);
  return { time, stepsPerPhase: nSteps, mostBusy, meanBusy, sent, isEstimate: true };
}

/** The times that follow after `last`, if they go on to change `nSpans` times as much as from `before` to `last`. */
export function continued(before: ClusterTimes, last: ClusterTimes, nSpans: number): ClusterTimes {
  const after = (a: number, b: number): number => b + nSpans * (b - a);
  const byPlace = (a: ByPlace, b: ByPlace): ByPlace => ({
    inside: after(a.inside, b.inside),
    card: after(a.card, b.card),
  });
  return {
    time: after(before.time, last.time),
    mostBusy: byPlace(before.mostBusy, last.mostBusy),
    meanBusy: byPlace(before.meanBusy, last.meanBusy),
  };
}
