/** Converts a network, and optionally its traffic, to the form in which a record keeps it for charts. */
import type { Network } from '../../api/network.ts';
import type { RecordedNetwork } from '../../api/network-picture.ts';
import { cablesOf, placesOf, sumPerSide } from '../../networks/routing/cables.ts';

/** Directed links. Every point stores its network, and a still drawing with more is unreadable. */
export const MAX_RECORDED_LINKS = 40_000;

/** `bytes` are per link, and `time` is the duration of the run in s. */
export function recordedNetwork(network: Network, bytes?: Float64Array, time = 0): RecordedNetwork {
  const { nRanks, nSwitches } = network.shape;
  const cables = cablesOf(network);
  const { ends, speedOf } = cables.columns;
  const names = speedOf.map(() => new Set<string>());
  for (const [link, name] of network.linkClass?.entries() ?? []) if (name) names[cables.sideOf[link] >> 1].add(name);
  const classes = names.map((parallel) => [...parallel].sort().join(' + '));
  const recorded = { nRanks, ends, classes, nSwitches, ...placesOf(network) };
  if (!bytes) return recorded;
  const sent = sumPerSide(cables, bytes);
  const capacity = sumPerSide(cables, network.bandwidth);
  const used = sent.map((load, side) => (load > 0 && time > 0 ? load / capacity[side] / time : 0));
  const busierSide = (sides: Float64Array): number[] =>
    speedOf.map((_, cable) => Number(Math.max(sides[2 * cable], sides[2 * cable + 1]).toPrecision(10)));
  return { ...recorded, load: busierSide(sent), utilization: busierSide(used) };
}
