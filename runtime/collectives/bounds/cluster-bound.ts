/** `collectiveLowerBound` in closed form, for clusters of equal nodes that are too large for a search of their cuts. */
import type { Cluster, ClusterMessage } from '../../api/cluster.ts';

/** s, for two ranks or more. Spines count as if they were not oversubscribed. */
export function clusterLowerBound(cluster: Cluster, { collective, size, imbalance }: ClusterMessage): number {
  const { nodes, gpus, inside, bandwidth, networkBandwidth, reduces } = cluster;
  if (size === 0) return 0;
  const nRanks = nodes * gpus;
  const nLinks = gpus === 1 ? 0 : inside === 'switch' ? 1 : gpus - 1;
  /** s for the message over all links of a rank, and over all NICs of a node. */
  const ofRank = size / (nLinks * bandwidth + (nodes > 1 ? networkBandwidth : 0));
  const ofNode = nodes > 1 ? size / (gpus * networkBandwidth) : 0;
  const latencies = [
    ...(gpus > 1 ? [(inside === 'switch' ? 2 : 1) * cluster.latency] : []),
    ...(nodes > 1 ? [2 * cluster.networkLatency] : []),
  ];
  const [nearest, farthest] = [Math.min(...latencies), latencies.reduce((a, b) => a + b)];
  const others = (n: number): number => (n - 1) / n;
  switch (collective) {
    case 'allReduce':
      return Math.max(
        ofRank + farthest,
        reduces ? 0 : 2 * others(nRanks) * ofRank + nearest,
        (cluster.railsReduce ? 1 : 2 * others(nodes)) * ofNode,
      );
    case 'allGather':
    case 'reduceScatter':
      return Math.max(others(nRanks) * ofRank + nearest, ofRank / nRanks + farthest, others(nodes) * ofNode);
    case 'allToAll':
      return Math.max(imbalance * others(nRanks) * ofRank + nearest, gpus * others(nodes) * ofNode);
    case 'sendReceive':
      return Math.max(ofRank + nearest, ofNode);
    default:
      return Math.max(ofRank + farthest, ofNode);
  }
}
